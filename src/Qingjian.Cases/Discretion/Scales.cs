using Qingjian.Cases.Discretion.SimilarCases;
using Qingjian.Cases.Discretion.Tables;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Judgement.Discretion;

namespace Qingjian.Cases.Discretion;

/// <summary>Answers the ordinary procedure's questions: which table applies to a case, what is known about it, and how its fine compares with others.</summary>
internal sealed class Scales(MattersDb db, Rulebook book, CaseLaw law, GatherKnown known, LikeCases like) : IWeighing
{
    public async Task<IReadOnlyList<DiscretionTable>> Tables(Case caseFile, Violation one, CancellationToken ct)
    {
        DateOnly[] days = [one.ActTo, db.Today];
        string[] causes = [one.CauseCode, one.Law?.Chosen.Code ?? one.CauseCode];
        var tier = one.Law is { } basis ? TierChoice.KeyOf(basis.Chosen) : "";
        var own = await OwnTable
            .Around(db, caseFile.Division)
            .Where(each => !each.IsItem && (each.Tiers == "" || (tier != "" && each.Tiers.Contains(tier))))
            .ToListAsync(ct);
        own.RemoveAll(each => each.Tiers.Length > 0 && !each.TierKeys().Contains(tier));
        // A table for the cause was written for the fine on the firm. A responsible person gets the tables of their own tier and those for all causes.
        var person = caseFile.Party.Post is not null;
        own.RemoveAll(each => person && each.Tiers.Length == 0 && each.Causes.Length > 0);
        IEnumerable<DiscretionTable> Shipped(DateOnly day) =>
            causes.SelectMany(cause => book.DiscretionFor(cause, day)).Where(each => !person || each.AllCauses);
        var element = await ElementOf(caseFile, one, ct);
        var tables = days.SelectMany(day => Nearest(own, causes, day).Concat(Shipped(day)))
            .Where(table =>
                caseFile.Division.StartsWith(table.Province, StringComparison.Ordinal) && (table.Element is null || element is null || table.Element == element)
            )
            .DistinctBy(table => table.Rule.Id)
            .ToList();
        if (tables.Exists(table => !table.ExampleOnly))
            tables.RemoveAll(table => table.ExampleOnly);
        return [.. tables.OrderBy(table => !table.NationalFactors).ThenBy(table => table.AllCauses).Select(table => Fitted(table, one))];
    }

    public async Task<Outcome<DiscretionTable>> Table(Case caseFile, Violation one, string id, CancellationToken ct)
    {
        var tables = await Tables(caseFile, one, ct);
        if (tables.FirstOrDefault(table => table.Rule.Id == id) is { } found)
            return found;
        // An example table is not binding, so any example may be tried, but none may replace a binding table.
        return tables.All(table => table.ExampleOnly) && book.Discretion(id, db.Today) is { ExampleOnly: true } example
            ? Fitted(example, one)
            : Refusal.OfField("no-table", "tableId", "没有找到适用于本案的这张裁量表，请刷新后再选。");
    }

    public Task<IReadOnlyList<Known>> Known(Case caseFile, Violation one, bool fromAct, CancellationToken ct) => known.Of(caseFile, one, fromAct, ct);

    public async Task<string?> Outlier(Case caseFile, Violation one, Money yuan, CancellationToken ct) => (await like.Of(caseFile, one, ct)).Spread?.Outlier(yuan);

    private static DiscretionTable Fitted(DiscretionTable table, Violation one) =>
        one.Law?.Chosen.Tier?.Fine is { } fine && table.Model == "bands" ? table.Under(fine, one.Law.Counted)
        : one.Law?.Range() is { } range ? table.Within(range)
        : table;

    // Finds the nearest bureau's table, in the version in force on the day. A table for the tier takes precedence over one for the cause, and that over one for
    // all causes. A province may have several sheets for one tier, such as for exceeding a concentration and a total; all sheets of that version are offered.
    private static IEnumerable<DiscretionTable> Nearest(List<OwnTable> own, string[] causes, DateOnly day)
    {
        var holding = own.Where(each => each.HoldsOn(day) && (each.Causes.Length == 0 || each.Causes.Split('、').Intersect(causes).Any()))
            .OrderBy(each => each.ExampleOnly)
            .ThenByDescending(each => DivisionScope.Prefix(each.Division).Length)
            .ThenBy(each => each.Tiers.Length == 0)
            .ThenBy(each => each.Causes.Length == 0)
            .ThenByDescending(each => each.FirstDay)
            .ThenByDescending(each => each.ImportedAt)
            .ToList();
        var offered = holding is [{ Tiers.Length: > 0 } first, ..]
            ? holding.Where(each => each.Tiers.Length > 0 && (each.Division, each.FirstDay) == (first.Division, first.FirstDay)).DistinctBy(each => each.Title)
            : holding.Take(1);
        return offered.OrderBy(each => each.Title, StringComparer.Ordinal).Select(each => each.Read());
    }

    private async Task<string?> ElementOf(Case caseFile, Violation one, CancellationToken ct)
    {
        string?[] said =
        [
            law.Cause(one.CauseCode, one.ActTo)?.Element,
            one.Number > 1 ? null : await db.Clues.Where(each => each.Id == caseFile.ClueId).Select(each => each.Element).FirstOrDefaultAsync(ct),
        ];
        return said.FirstOrDefault(each => each is "water" or "air");
    }
}
