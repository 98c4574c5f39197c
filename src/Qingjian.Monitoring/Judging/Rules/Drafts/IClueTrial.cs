using Qingjian.Judgement.Patterns;

namespace Qingjian.Monitoring.Judging.Rules.Drafts;

/// <summary>Tries a draft of the patterns. Such a draft changes no verdict, only hits and clues, which are known to a higher-level feature folder.</summary>
internal interface IClueTrial
{
    /// <summary>The kind of law file that is tried in this way.</summary>
    const string Kind = "patterns";

    /// <summary>The word that a difference shows for the side that raises the clue.</summary>
    const string Raised = "提示线索";

    /// <summary>The word that a difference shows for the side whose model hits.</summary>
    const string Hit = "模型命中";

    /// <summary>How many clues and hits either side gives in the days of a trial, and those that only one does.</summary>
    Task<(int Count, List<DraftDifference> Differing)> Compare(DraftTrial trial, PatternRule present, PatternRule drafted, CancellationToken ct);
}
