using Qingjian.Platform.Core.Law;

namespace Qingjian.Insight.Evaluation;

/// <summary>From when on something is pointed out, as <c>law/evaluation</c> says.</summary>
/// <param name="BlindSignals">Exceedances and complaints from which an area or industry is compared with the whole.</param>
/// <param name="BlindPercent">It is pointed out when its cases for each of these are at most this share of the whole's.</param>
/// <param name="RepeatVisits">Visits of one officer to one enterprise.</param>
/// <param name="RepeatPercent">His share of all visits to it.</param>
/// <param name="OneEndDecisions">Fines of one officer.</param>
/// <param name="OneEndPercent">The share of them at one end of the legal range.</param>
internal sealed record Thresholds(int BlindSignals, int BlindPercent, int RepeatVisits, int RepeatPercent, int OneEndDecisions, int OneEndPercent);

/// <summary>Where the cases of another bureau came from, as <c>law/case-sources</c> says.</summary>
/// <param name="Name">Whose and of which years.</param>
internal sealed record ReferenceSources(string Name, IReadOnlyList<ReferenceSource> Sources);

internal sealed record ReferenceSource(string Code, string Name, int CityCases, int CountyCases);

internal sealed class EvaluationLaw(IOptions<StorageOptions> storage)
{
    public LawTable<Thresholds> Thresholds { get; } = new(storage.Value, "evaluation");
    public LawTable<ReferenceSources> Sources { get; } = new(storage.Value, "case-sources");
}
