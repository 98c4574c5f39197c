using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Judgement.Discretion;

namespace Qingjian.Cases.Ordinary.InvestigationStage;

/// <summary>An item of a leniency list whose conditions the officers have established in a case, in the list's wording at that time.</summary>
internal sealed class CaseGround : IDivisionScoped
{
    /// <summary>The item id used if a decision without a penalty names no item.</summary>
    public const string Unlisted = "unlisted";

    public required string Id { get; init; }
    public required string CaseId { get; init; }

    /// <summary>Number of the violation for which the item is established.</summary>
    public int Violation { get; set; } = 1;
    public required string Division { get; init; }
    public required string ItemId { get; init; }
    public required string Name { get; init; }
    public LeniencyKind Kind { get; init; }
    public required string Article { get; init; }
    public IReadOnlyList<ConditionShown> Conditions { get; init; } = [];

    /// <summary>The reduction of the calculated fine; null if the table's limit applies.</summary>
    public FineCut? Cut { get; init; }
    public required string ByName { get; init; }
    public DateTimeOffset At { get; init; }

    /// <summary>Beijing day of the decision that rests on it; null before, and where the decision went another way.</summary>
    public DateOnly? DecidedOn { get; set; }

    public bool IsPardon() => Kind is LeniencyKind.Shall or LeniencyKind.May;

    public bool IsReduction() => Kind is LeniencyKind.Lighter or LeniencyKind.Mitigated;

    /// <summary>Describes the ground in the wording of a paper.</summary>
    public string Describe() => $"{string.Join('，', Conditions.Select(each => each.Text))}，符合{CaseText.FormatArticle(Article)}规定的{Kind.InChinese()}情形";

    /// <summary>The grounds of the case that the action is on, oldest first; changes to them are saved with the action.</summary>
    public static Task<List<CaseGround>> ListGrounds(CaseWork work) =>
        work.Db.Set<CaseGround>().Where(each => each.CaseId == work.Case.Id).OrderBy(each => each.At).ToListAsync(work.Cancellation);

    /// <summary>The grounds of one violation of the case.</summary>
    public static async Task<List<CaseGround>> ListGrounds(CaseWork work, Violation one) =>
        (await ListGrounds(work)).FindAll(each => each.Violation == one.Number);

    /// <summary>Numbers of the violations of a case that meet an item of pardon.</summary>
    public static async Task<List<int>> ListPardonedViolations(MattersDb db, string caseId, CancellationToken ct) =>
        [
            .. (await db.Set<CaseGround>().AsNoTracking().Where(each => each.CaseId == caseId && each.ItemId != Unlisted).ToListAsync(ct))
                .Where(each => each.IsPardon())
                .Select(each => each.Violation),
        ];

    /// <summary>Describes the pardon items among the grounds as sentences for a paper; empty if there are none.</summary>
    public static string DescribePardons(Case caseFile, IEnumerable<CaseGround> grounds) =>
        string.Concat(
            grounds.Where(each => each.IsPardon() && each.ItemId != Unlisted).Select(each => $"{caseFile.PrefixViolation(each.Violation, each.Describe())}。")
        );

    /// <summary>Reductions are not cumulative: only the largest applies.</summary>
    public static FineCut? FindLargestCut(IEnumerable<CaseGround> grounds) => grounds.Select(each => each.Cut).OfType<FineCut>().MaxBy(cut => cut.Most);

    /// <summary>Marks the grounds on which a decision is based.</summary>
    public static async Task MarkDecided(CaseWork work, Decision decision)
    {
        var (penalty, violations) = (decision.Penalty, work.Case.Violations());
        foreach (var ground in await ListGrounds(work))
            if (ground.ItemId == Unlisted)
                work.Db.Remove(ground);
            else
                ground.DecidedOn = IsApplied(ground) ? work.Case.FirstDecision()!.On : null;

        bool IsApplied(CaseGround ground) =>
            ground.IsPardon()
                ? decision.NoPenalty || penalty.PardonOf(ground.Violation) is not null
                : !ground.IsReduction() || (penalty.Fine is not null && violations[ground.Violation - 1].Assessment?.Adjustment is "从轻" or "减轻");
    }
}

/// <param name="Text">The condition.</param>
/// <param name="Note">How it is met.</param>
/// <param name="EvidenceIds">Evidence of the case that proves it.</param>
internal sealed record ConditionShown(string Text, string Note, IReadOnlyList<string> EvidenceIds);
