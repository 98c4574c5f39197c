using Qingjian.Cases.Discretion.Tables;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Judgement.Discretion;

namespace Qingjian.Cases.Discretion.Lists;

/// <summary>How an item of a list fits a case.</summary>
/// <param name="Id">Of the item.</param>
/// <param name="Name">Its name.</param>
/// <param name="Kinds">What may follow.</param>
/// <param name="Article">Where it stands.</param>
/// <param name="Conditions">Each with what the file says to it.</param>
internal sealed record ItemFit(string Id, string Name, IReadOnlyList<LeniencyKind> Kinds, string Article, IReadOnlyList<ConditionFit> Conditions)
{
    /// <summary>By how much its 从轻 lowers the computed fine; null where the table's bound holds.</summary>
    public FineCut? Cut { get; init; }

    /// <summary>The file speaks against a condition.</summary>
    public bool Barred => Conditions.Any(each => each.Met == false);

    /// <summary>The file answers all conditions that it can answer, at least one, and each for the party.</summary>
    public bool Proposed => Conditions.Any(each => each.Met == true) && Conditions.All(each => each.Met == true || (each.Met is null && !each.Awaited));

    /// <summary>The items for the cause and area of a violation, the best fitting first. Leniency goes by the lists of the day it is granted (从旧兼从轻).</summary>
    public static async Task<IReadOnlyList<ItemFit>> Of(
        MattersDb db,
        Rulebook book,
        Case caseFile,
        Violation one,
        IReadOnlyList<Known> known,
        CancellationToken ct
    ) =>
        [
            .. (await Own(db, book, caseFile, one, ct))
                .Concat(book.LeniencyOn(caseFile.Division, db.Today))
                .Concat(book.LeniencyOn(caseFile.Division, one.ActTo))
                .SelectMany(list => list.Items)
                .DistinctBy(item => item.Id)
                .Where(item => item.Serves(one.CauseCode))
                .Select(item => new ItemFit(
                    item.Id,
                    item.Name,
                    item.Kinds,
                    item.Article,
                    [.. item.Conditions.Select(condition => ConditionFit.Of(condition, known))]
                )
                {
                    Cut = item.Cut,
                })
                .OrderBy(fit => fit.Barred)
                .ThenByDescending(fit => fit.Conditions.Count(each => each.Met == true)),
        ];

    // An item that names articles holds under those alone: for the chosen basis, and before a choice for the law of the day of the act.
    private static async Task<IEnumerable<LeniencyList>> Own(MattersDb db, Rulebook book, Case caseFile, Violation one, CancellationToken ct)
    {
        var bases = one.Law is { } basis ? [basis.Chosen] : new CaseLaw(book).OfActDay(one);
        var items = await OwnTable.Around(db, caseFile.Division).Where(each => each.IsItem).OrderByDescending(each => each.ImportedAt).ToListAsync(ct);
        return items
            .Where(each => each.HoldsOn(db.Today) || each.HoldsOn(one.ActTo))
            .Where(each => each.Tiers.Length == 0 || each.TierKeys().Intersect(bases.Select(TierChoice.KeyOf)).Any())
            .Select(each => each.ReadItem());
    }
}

/// <param name="Id">Of the condition.</param>
/// <param name="Text">Its words.</param>
/// <param name="Proof">What usually proves it.</param>
/// <param name="Met">What the file says; null where it says nothing.</param>
/// <param name="By">What says so.</param>
/// <param name="Awaited">The file could say it, and does not yet.</param>
internal sealed record ConditionFit(string Id, string Text, string Proof, bool? Met, Known? By, bool Awaited)
{
    public static ConditionFit Of(LeniencyCondition condition, IReadOnlyList<Known> known) =>
        known.FirstOrDefault(each => each.Fact == condition.Fact) is { } by
            ? new(condition.Id, condition.Text, condition.Proof, by.Value <= condition.AtMost, by, false)
            : new(condition.Id, condition.Text, condition.Proof, null, null, condition.Fact is not (null or KnownFact.Harm));
}
