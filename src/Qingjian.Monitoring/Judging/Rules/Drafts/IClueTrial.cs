using Qingjian.Judgement.Patterns;

namespace Qingjian.Monitoring.Judging.Rules.Drafts;

/// <summary>Tries a draft of the patterns. It changes no verdict, only hits and clues, and these are known to a wing above.</summary>
internal interface IClueTrial
{
    /// <summary>Kind of the law files that are tried so.</summary>
    const string Kind = "patterns";

    /// <summary>What a difference says of the side that raises the clue.</summary>
    const string Raised = "提示线索";

    /// <summary>The same of the side whose model hits.</summary>
    const string Hit = "模型命中";

    /// <summary>How many clues and hits either side gives in the days of a trial, and those that only one does.</summary>
    Task<(int Count, List<DraftDifference> Differing)> Of(DraftTrial trial, PatternRule present, PatternRule drafted, CancellationToken ct);
}
