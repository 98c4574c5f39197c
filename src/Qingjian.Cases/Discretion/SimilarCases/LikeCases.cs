using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.CauseSelection;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Judgement.Discretion;

namespace Qingjian.Cases.Discretion.SimilarCases;

internal enum LikeOrigin
{
    [Label("本系统")]
    House,

    [Label("历史决定")]
    Imported,

    [Label("外地公开")]
    Published,
}

/// <summary>类案 (办法30 art 41: like cases, like penalties): the most similar among the latest decisions of the same cause in the case's city. The figures are the
/// same for every reader, but readers are shown only the decisions that they may open.</summary>
internal sealed class LikeCases(MattersDb db, Rulebook book, GatherKnown gather)
{
    /// <summary>This many of the latest are compared, so that the answer takes as long with 200,000 cases as with 1,000.</summary>
    private const int Latest = 500,
        Nearest = 20,
        NearestPublished = 5;

    /// <param name="Name">Number of the decision.</param>
    /// <param name="Origin">Where the decision comes from.</param>
    /// <param name="Path">Page of the console; for a published one the address of its notice.</param>
    /// <param name="Facts">违法事实.</param>
    /// <param name="On">Day of the decision.</param>
    /// <param name="Fine">In yuan; 0 for no fine, null if it is not known.</param>
    /// <param name="Distance">0 to 1.</param>
    /// <param name="Apart">Difference in each term; null for one that the case lacks.</param>
    internal sealed record Like(
        string Name,
        LikeOrigin Origin,
        string Path,
        string Facts,
        DateOnly? On,
        Money? Fine,
        double Distance,
        IReadOnlyList<double?> Apart
    );

    /// <param name="Cases">The nearest first.</param>
    /// <param name="Compared">How many decisions were compared.</param>
    /// <param name="Spread">The spread of the bureau's own fines only, because other provinces have other tables. Null for too few fines.</param>
    /// <param name="Formula">The distance in words.</param>
    /// <param name="Terms">Its terms.</param>
    internal sealed record Found(IReadOnlyList<Like> Cases, int Compared, FineSpread? Spread, string Formula, IReadOnlyList<DistanceTerm> Terms);

    public async Task<Found> Of(Case caseFile, Violation one, CancellationToken ct)
    {
        var (known, today) = (await gather.Of(caseFile, one, false, ct), db.Today);
        var mine = new Traits(
            Value(known, KnownFact.Multiple),
            Days(one.ActFrom, one.ActTo),
            (int?)Value(known, KnownFact.Repeats),
            one.Facts,
            caseFile.Division,
            caseFile.Decision?.On ?? today
        );
        var (cause, city) = (one.CauseCode, DivisionScope.Prefix(DivisionScope.CityOf(caseFile.Division)));
        // The fine on a responsible person has another range than that on a firm.
        var person = caseFile.Party.Post is not null;
        // Typed bases share one code, and only their names tell them apart.
        var typed = one.IsTyped() ? one.CauseName : null;
        var own = await db.OnRecord<Case>()
            .Where(each => each.CauseCode == cause && each.Decision != null && each.Id != caseFile.Id && each.Division.StartsWith(city))
            .Where(each => (person ? each.EnterpriseId == null : each.FirmCaseId == null) && (typed == null || each.CauseName == typed))
            .OrderByDescending(each => each.FoundOn)
            .Take(Latest)
            .Select(each => new
            {
                each.Id,
                each.Party,
                each.Facts,
                each.Division,
                each.ActFrom,
                each.ActTo,
                each.Decision,
                each.Assessment,
            })
            .ToListAsync(ct);
        // A case against a person alone is not derived from another case, so only its party distinguishes it from a firm's case.
        own.RemoveAll(each => (each.Party.Post != null) != person);
        var ours = own.Select(each =>
            {
                var weighed = each.Assessment?.Known ?? [];
                var multiple = Value(weighed, KnownFact.Multiple) ?? Multiple.In(each.Facts);
                var imported = each.Decision!.PaperId == Elsewhere.Id;
                var traits = new Traits(
                    multiple,
                    imported ? null : Days(each.ActFrom, each.ActTo),
                    (int?)Value(weighed, KnownFact.Repeats),
                    each.Facts,
                    each.Division,
                    each.Decision!.On
                );
                // Another case is found by its first violation, so only the fine for that is compared.
                var penalty = each.Decision.Penalty;
                var fine =
                    imported && !each.Decision.NoPenalty ? penalty.Fine
                    : penalty.Fine is null || penalty.PardonOf(1) is not null ? Money.Zero
                    : penalty.FineFor(1);
                return Compare(each.Decision.Number, imported ? LikeOrigin.Imported : LikeOrigin.House, $"/cases/{each.Id}", fine, traits);
            })
            .DistinctBy(each => each.Name)
            .ToList();
        var others = PublishedDecisions
            .Of(cause, book, one.ActTo)
            .Where(_ => !person)
            .Select(each => Compare(each.Name, LikeOrigin.Published, each.Source, each.Fine, each.Traits))
            .ToList();
        var ids = own.ConvertAll(each => each.Id);
        var open = await db.Set<Case>().Where(each => ids.Contains(each.Id)).Select(each => "/cases/" + each.Id).ToHashSetAsync(ct);
        var nearest = Near(ours).Where(each => open.Contains(each.Path)).Take(Nearest);
        var spread = FineSpread.Of(Near(ours).Take(Nearest).Where(each => each.Fine > Money.Zero).Select(each => each.Fine!.Value));
        return new([.. Near(nearest.Concat(Near(others).Take(NearestPublished)))], ours.Count + others.Count, spread, Traits.Formula, Traits.Terms);

        Like Compare(string name, LikeOrigin origin, string path, Money? fine, Traits its)
        {
            var apart = mine.Apart(its);
            return new(name, origin, path, its.Facts, its.On, fine, Traits.Distance(apart).RoundTo(4), apart);
        }
    }

    private static IOrderedEnumerable<Like> Near(IEnumerable<Like> cases) =>
        cases.OrderBy(each => each.Distance).ThenBy(each => each.Name, StringComparer.Ordinal);

    private static int Days(DateOnly from, DateOnly to) => to.DayNumber - from.DayNumber + 1;

    private static decimal? Value(IReadOnlyList<Known> known, KnownFact fact) => known.FirstOrDefault(each => each.Fact == fact)?.Value;
}
