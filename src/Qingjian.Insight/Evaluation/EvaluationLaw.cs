using Qingjian.Platform.Core.Law;

namespace Qingjian.Insight.Evaluation;

/// <summary>The thresholds at which something is flagged, from <c>law/evaluation</c>.</summary>
/// <param name="BlindSignals">The minimum number of exceedances and complaints at which an area or industry is compared with the whole.</param>
/// <param name="BlindPercent">It is flagged when its cases per exceedance or complaint are at most this percentage of the overall rate.</param>
/// <param name="RepeatVisits">Visits of one officer to one enterprise.</param>
/// <param name="RepeatPercent">That officer's share of all visits to the enterprise.</param>
/// <param name="OneEndDecisions">Fines of one officer.</param>
/// <param name="OneEndPercent">The share of those fines at one end of the legal range.</param>
internal sealed record Thresholds(int BlindSignals, int BlindPercent, int RepeatVisits, int RepeatPercent, int OneEndDecisions, int OneEndPercent);

/// <summary>Where the cases of another bureau came from, as <c>law/case-sources</c> says.</summary>
/// <param name="Name">Names the bureau and the years.</param>
internal sealed record ReferenceSources(string Name, IReadOnlyList<ReferenceSource> Sources);

internal sealed record ReferenceSource(string Code, string Name, int CityCases, int CountyCases);

internal sealed class EvaluationLaw(IOptions<StorageOptions> storage)
{
    public LawTable<Thresholds> Thresholds { get; } = new(storage.Value, "evaluation");
    public LawTable<ReferenceSources> Sources { get; } = new(storage.Value, "case-sources");
}
