using Qingjian.Cases.Ordinary.Law;

namespace Qingjian.Cases.Ordinary.Measured;

/// <summary>How a case depends on the results of its samples.</summary>
/// <param name="Draft">The passage of the facts that was drafted from the results; empty where none was.</param>
/// <param name="Changes">The changes of the results since the filing, oldest first.</param>
internal sealed record CaseResults(string Draft, IReadOnlyList<ResultChange> Changes)
{
    public static readonly CaseResults None = new(Draft: "", Changes: []);

    /// <summary>The violations that need an exceedance, and for which the changed results leave none.</summary>
    public IReadOnlyList<DisprovedViolation> Disproved { get; init; } = [];

    /// <summary>How changed results reach a threshold of a crime, until the officers propose the transfer or say why not; otherwise null.</summary>
    public string? CrimeHint { get; init; }
}

/// <summary>A result that the case relies on was corrected, withdrawn or judged differently.</summary>
/// <param name="Description">What the result was and what it is now.</param>
/// <param name="PaperIds">The papers that had been issued by then.</param>
internal sealed record ResultChange(DateTimeOffset At, string Description, IReadOnlyList<string> PaperIds)
{
    /// <summary>What was found when the change was reviewed; null until then.</summary>
    public string? Review { get; init; }
}

/// <param name="Number">Number of the violation.</param>
/// <param name="Results">The present results in words.</param>
internal sealed record DisprovedViolation(int Number, string Results)
{
    public string Describe() => $"更正后的监测结果不能证明超标：{Results}。";
}

internal static class ResultChanges
{
    private const string Article = "行政处罚法第四十条";

    /// <summary>The states in which the officers review a change. In all later ones a head does.</summary>
    public static readonly CaseState[] OfficerStates = [CaseState.Filing, CaseState.Suspended, .. CaseStateMachine.Undecided];

    public static readonly CaseState[] HeadStates = [.. Enum.GetValues<CaseState>().Except([.. OfficerStates, CaseState.NotFiled, CaseState.FilingRevoked])];

    /// <summary>The states in which a case follows its results.</summary>
    public static readonly CaseState[] FollowingStates = [.. OfficerStates, .. HeadStates];

    public static readonly Rule<CaseWork> Reviewed = new("result-changed", "监测结果有变化的，已经核对", Article, it =>
        it.Case.DescribeOpenChanges() is { } changes
            ? $"{changes}{(it.Case.MustReturnForResults() ? $"须先由{ChangedLaw.GetReturningRole(it.Case.State).Name}“退回补充调查”。" : "请承办人先“核对监测结果的变化”。")}"
            : null
    );

    /// <summary>For the steps that enforce a decision, build on it or close its case.</summary>
    public static readonly Rule<CaseWork> NotHeld = new(
        "decision-held",
        "决定以后监测结果有变化的，已经复核，并且仍然超标；按日连续处罚的原罚款仍然有效",
        Article,
        it => it.Case.DescribeHold()
    );

    /// <summary>For the steps that lead to a penalty for the whole case.</summary>
    public static readonly Rule<CaseWork> ExceedanceLeft = new("exceedance-gone", "监测结果更正以后仍然超标", Article, it =>
        it.Case.FindWholeDisproof() is { } disproof ? $"{disproof.Describe()}请局领导“{(it.Case.FiledOn is null ? "不予立案" : "撤销立案")}”。" : null
    );

    /// <summary>For the steps that lead to a fine for one violation.</summary>
    public static readonly Rule<(Case Case, Violation One)> NotDisproved = new("exceedance-gone", "该项违法行为的监测结果更正以后仍然超标", Article, it =>
        it.Case.FindDisproof(it.One) is { } disproof ? $"{disproof.Describe()}不能就该项行为裁量罚款。" : null
    );

    public static IReadOnlyList<ResultChange> ListResultChanges(this Case caseFile) => caseFile.Results?.Changes ?? [];

    /// <summary>Describes the changes that nobody has reviewed; null where there are none.</summary>
    public static string? DescribeOpenChanges(this Case caseFile) =>
        caseFile.ListResultChanges().Where(change => change.Review is null).Select(change => change.Description).ToList() is [_, ..] open
            ? $"监测结果有变化：{string.Join('；', open)}。"
            : null;

    /// <summary>Records what follows from the changes that nobody had reviewed.</summary>
    public static void MarkChangesReviewed(this Case caseFile, string review)
    {
        if (caseFile.Results is { } results && caseFile.DescribeOpenChanges() is not null)
            caseFile.Results = results with { Changes = [.. results.Changes.Select(change => change with { Review = change.Review ?? review.Trim() })] };
    }

    /// <summary>Stores how the results reach a threshold of a crime. Null ends the officers' task of referring the case.</summary>
    public static void SetCrimeHint(this Case caseFile, string? hint)
    {
        if (caseFile.Results?.CrimeHint != hint)
            caseFile.Results = (caseFile.Results ?? CaseResults.None) with { CrimeHint = hint };
    }

    /// <summary>Whether the report of an undecided case was made before a change, and so has to be made again.</summary>
    public static bool MustReturnForResults(this Case caseFile) =>
        caseFile.Report is not null && CaseStateMachine.Undecided.Contains(caseFile.State) && caseFile.DescribeOpenChanges() is not null;

    public static DisprovedViolation? FindDisproof(this Case caseFile, Violation one) =>
        caseFile.Results?.Disproved.FirstOrDefault(each => each.Number == one.Number);

    /// <summary>The first disproof of a case of whose violations none is left; otherwise null.</summary>
    public static DisprovedViolation? FindWholeDisproof(this Case caseFile) =>
        caseFile.Results is { Disproved: [var first, ..] } && caseFile.Violations().All(one => caseFile.FindDisproof(one) is not null) ? first : null;

    /// <summary>The disproof of a violation that the decision in force punishes; otherwise null.</summary>
    public static DisprovedViolation? FindDecisionDisproof(this Case caseFile) =>
        caseFile is { Results.Disproved.Count: > 0, Decision: { NoPenalty: false } decision }
            ? caseFile.PunishedViolations(decision.Penalty).Select(one => caseFile.FindDisproof(one)).OfType<DisprovedViolation>().FirstOrDefault()
            : null;

    /// <summary>Why the decision may not be published, reported or enforced now, and who has to act; null while it may.</summary>
    public static string? DescribeHold(this Case caseFile) =>
        caseFile.FindDecisionDisproof() is { } disproof ? $"{disproof.Describe()}须由局领导“撤销决定”。"
        : caseFile.Decision is not null && caseFile.DescribeOpenChanges() is { } changes ? $"{changes}须先由局领导“复核监测结果的变化”。"
        : UnfoundedDailyFine.FindDecided(caseFile)?.Why;
}
