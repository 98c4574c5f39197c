using Qingjian.Cases.Discretion.Lists;
using Qingjian.Cases.Discretion.SimilarCases;
using Qingjian.Cases.Discretion.Tables;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Judgement.Discretion;

namespace Qingjian.Cases.Discretion;

/// <summary>Answers the ordinary procedure's questions: which table applies to a case, what is known about it, and how its fine compares with others.</summary>
internal sealed class Scales(MattersDb db, Rulebook book, CaseLaw law, GatherKnown known, LikeCases like) : IDiscretionServices
{
    public async Task<IReadOnlyList<DiscretionTable>> ListTables(Case caseFile, Violation violation, CancellationToken ct)
    {
        string[] causes = [violation.CauseCode, violation.Law?.Chosen.Code ?? violation.CauseCode];
        var tier = violation.Law is { } basis ? TierChoice.KeyOf(basis.Chosen) : "";
        var subject = new Subject(
            caseFile.Division,
            causes,
            tier,
            violation.ActTo,
            caseFile.Party.Post is not null,
            await FindElement(caseFile, violation, ct)
        );
        var tables = await ListApplicable(subject, ct);
        if (!await known.IsSewagePlant(caseFile, ct))
            tables = tables.ConvertAll(FirstScale.Keep);
        return tables.ConvertAll(table => FitToLaw(table, violation));
    }

    /// <summary>The tables that a firm's violation of today would be weighed by, fitted to the range of the basis.</summary>
    public async Task<List<DiscretionTable>> ListTables(LawCandidate basis, decimal? counted, CancellationToken ct)
    {
        var element = law.FindCause(basis.Code, db.Today)?.Element is ("water" or "air") and var medium ? medium : null;
        var tables = await ListApplicable(new(db.Caller.DivisionCode, [basis.Code], TierChoice.KeyOf(basis), db.Today, IsPerson: false, element), ct);
        return tables.ConvertAll(table => FitToLaw(table, basis, counted));
    }

    /// <summary>What decides which tables apply.</summary>
    private sealed record Subject(string Division, string[] Causes, string Tier, DateOnly ActDay, bool IsPerson, string? Element);

    private async Task<List<DiscretionTable>> ListApplicable(Subject subject, CancellationToken ct)
    {
        var (division, causes, tier, actDay, isPerson, element) = subject;
        DateOnly[] days = [actDay, db.Today];
        var ownTables = await OwnTable
            .QueryConfirmedFor(db, division)
            .Where(each => !each.IsItem && (each.Tiers == "" || (tier != "" && each.Tiers.Contains(tier))))
            .ToListAsync(ct);
        ownTables.RemoveAll(each => each.Tiers.Length > 0 && !each.TierKeys().Contains(tier));
        // A table for the cause was written for the fine on the firm. A responsible person gets the tables of their own tier and those for all causes.
        ownTables.RemoveAll(each => isPerson && each.Tiers.Length == 0 && each.Causes.Length > 0);
        IEnumerable<DiscretionTable> ListShipped(DateOnly day) =>
            causes.SelectMany(cause => book.DiscretionFor(cause, day)).Where(each => !isPerson || each.AllCauses);
        var tables = days.SelectMany(day => ListNearestTables(ownTables, causes, day).Concat(ListShipped(day)))
            .Where(table =>
                division.StartsWith(table.Province, StringComparison.Ordinal) && (table.Element is null || element is null || table.Element == element)
            )
            .DistinctBy(table => table.Rule.Id)
            .ToList();
        if (tables.Exists(table => !table.ExampleOnly))
            tables.RemoveAll(table => table.ExampleOnly);
        return [.. tables.OrderBy(table => !table.NationalFactors).ThenBy(table => table.AllCauses)];
    }

    public async Task<ItemOnCase?> FindItem(Case caseFile, Violation one, string itemId, CancellationToken ct)
    {
        var fits = await ItemFit.ListFits(db, book, caseFile, one, await known.Gather(caseFile, one, fromAct: false, ct), ct);
        if (fits.FirstOrDefault(each => each.Id == itemId) is not { } item)
            return null;
        var unmet = item.Conditions.FirstOrDefault(each => each.Met == false);
        return new(
            item.Id,
            item.Name,
            item.Kinds[0],
            item.Article,
            [.. item.Conditions.Select(each => new ConditionShown(each.Text, each.By?.Said ?? "", each.By?.EvidenceIds ?? []))],
            unmet is null ? null : $"不符合{item.Article}的条件“{unmet.Text}”：{unmet.By!.Said}"
        );
    }

    public async Task<Outcome<DiscretionTable>> Table(Case caseFile, Violation violation, string id, CancellationToken ct)
    {
        var tables = await ListTables(caseFile, violation, ct);
        if (tables.FirstOrDefault(table => table.Rule.Id == id) is { } found)
            return found;
        // An example table is not binding, so any example may be tried, but none may replace a binding table.
        return tables.All(table => table.ExampleOnly) && book.Discretion(id, db.Today) is { ExampleOnly: true } example
            ? FitToLaw(example, violation)
            : Refusal.OfField("no-table", "tableId", "所选裁量表不存在或不适用于本案，请刷新后重新选择。");
    }

    public Task<IReadOnlyList<Known>> ListKnownFacts(Case caseFile, Violation violation, bool fromAct, CancellationToken ct) =>
        known.Gather(caseFile, violation, fromAct, ct);

    public async Task<string?> DescribeOutlier(Case caseFile, Violation violation, Money yuan, CancellationToken ct) =>
        (await like.FindSimilar(caseFile, violation, ct)).Spread?.DescribeOutlier(yuan);

    private static DiscretionTable FitToLaw(DiscretionTable table, Violation violation) => FitToLaw(table, violation.Law?.Chosen, violation.Law?.Counted);

    private static DiscretionTable FitToLaw(DiscretionTable table, LawCandidate? basis, decimal? counted)
    {
        table = basis is null ? table : CauseGrades.Keep(table, basis.Name);
        return basis?.Tier?.Fine is { } fine && table.Model == "bands" ? table.ForTier(fine, counted)
            : basis?.Range(counted) is { } range ? table.ForRange(range)
            : table;
    }

    // Finds the nearest bureau's table, in the version in force on the day. A table for the tier takes precedence over one for the cause, and that over one for
    // all causes. A province may have several sheets for one tier, such as for exceeding a concentration and a total; all sheets of that version are offered.
    private static IEnumerable<DiscretionTable> ListNearestTables(List<OwnTable> ownTables, string[] causes, DateOnly day)
    {
        var applicable = ownTables
            .Where(each => each.IsInForceOn(day) && (each.Causes.Length == 0 || each.Causes.Split('、').Intersect(causes).Any()))
            .OrderBy(each => each.ExampleOnly)
            .ThenByDescending(each => DivisionScope.Prefix(each.Division).Length)
            .ThenBy(each => each.Tiers.Length == 0)
            .ThenBy(each => each.Causes.Length == 0)
            .ThenByDescending(each => each.FirstDay)
            .ThenByDescending(each => each.ImportedAt)
            .ToList();
        var offered = applicable is [{ Tiers.Length: > 0 } first, ..]
            ? applicable
                .Where(each => each.Tiers.Length > 0 && (each.Division, each.FirstDay) == (first.Division, first.FirstDay))
                .DistinctBy(each => each.Title)
            : applicable.Take(1);
        return offered.OrderBy(each => each.Title, StringComparer.Ordinal).Select(each => each.Read());
    }

    private async Task<string?> FindElement(Case caseFile, Violation violation, CancellationToken ct)
    {
        string?[] elements =
        [
            law.FindCause(violation.CauseCode, violation.ActTo)?.Element,
            violation.Number > 1 ? null : await db.Clues.Where(each => each.Id == caseFile.ClueId).Select(each => each.Element).FirstOrDefaultAsync(ct),
        ];
        return elements.FirstOrDefault(each => each is "water" or "air");
    }
}
