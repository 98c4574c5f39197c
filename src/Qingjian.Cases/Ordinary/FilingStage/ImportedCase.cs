namespace Qingjian.Cases.Ordinary.FilingStage;

/// <summary>What is different about a case that began before this program: some of its papers were made elsewhere, and only their numbers and days are
/// here.</summary>
internal static class ImportedCase
{
    public static bool DecidedElsewhere(this Case caseFile) => caseFile is { ImportedOn: not null, Decision.PaperId: Elsewhere.Id };

    public static bool NotifiedElsewhere(this Case caseFile) => caseFile.Notice is { PaperId: Elsewhere.Id };

    /// <summary>It came in closed, so there is nothing to do but to correct it.</summary>
    public static bool ClosedElsewhere(this Case caseFile) => caseFile is { ImportedOn: not null, Closing.PaperId: Elsewhere.Id };

    /// <summary>It was investigated elsewhere and is decided here: its officers enter evidence, basis and weighing of the paper file, for the next papers
    /// are made of them.</summary>
    public static bool TakesPaperFile(this Case caseFile) =>
        caseFile is { Report.PaperId: Elsewhere.Id, Notice: null or { PaperId: Elsewhere.Id } } && CaseStateMachine.Undecided.Contains(caseFile.State);
}
