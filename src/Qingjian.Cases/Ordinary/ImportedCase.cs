namespace Qingjian.Cases.Ordinary;

/// <summary>What is different about a case that began before this program: some of its papers were made elsewhere, and only their numbers and days are
/// here.</summary>
internal static class ImportedCase
{
    private static readonly string[] RestOnFile = ["case.pass-review", "case.issue-notice", "case.pass-legal-review", "case.decide", "case.decide-no-penalty"];
    private static readonly string[] CiteBasis = ["case.apply-to-court", "case.change-decision"];

    public static bool DecidedElsewhere(this Case file) => file is { ImportedOn: not null, Decision.PaperId: Elsewhere.Id };

    public static bool NotifiedElsewhere(this Case file) => file.Notice is { PaperId: Elsewhere.Id };

    /// <summary>It came in closed, so there is nothing to do but to correct it.</summary>
    public static bool ClosedElsewhere(this Case file) => file is { ImportedOn: not null, Closing.PaperId: Elsewhere.Id };

    /// <summary>It was investigated elsewhere and is decided here: its officers enter evidence, basis and weighing of the paper file, for the next papers
    /// are made of them.</summary>
    public static bool TakesPaperFile(this Case file) =>
        file is { Report.PaperId: Elsewhere.Id, Notice: null or { PaperId: Elsewhere.Id } } && CaseLife.Undecided.Contains(file.State);

    /// <summary>Why an act cannot be done yet, or not at all, for lack of what was made elsewhere; null when it can.</summary>
    public static async Task<Refusal?> Lacks(CaseWork work)
    {
        var (file, act) = (work.Case, work.Act.Kind);
        if (file.DecidedElsewhere())
            return act == "case.propose-daily-fine"
                    ? Refusal.Of("past-daily-fine", "原处罚决定书不在本系统，不能在这里据以按日连续处罚。请在原渠道办理，再导入它的决定。")
                : file.Law is null && CiteBasis.Contains(act) ? Refusal.Of("past-file", "文书要写明处罚依据，请先按原决定书“选定法律依据”。")
                : null;
        if (!file.TakesPaperFile() || !RestOnFile.Contains(act))
            return null;
        var why = CaseGuards.Report(file, await work.Evidence())
            ?? (file is { Report.Proposed.Fine: not null, Assessment: null } ? Refusal.Of("past-file", "还没有登记裁量的理由，请承办人“裁量”。") : null);
        return why is null ? null : why with { Message = $"本案是历史导入的，文书要用到原案卷的证据、依据和裁量。{why.Message}" };
    }
}
