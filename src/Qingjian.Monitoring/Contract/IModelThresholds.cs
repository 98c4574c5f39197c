using Qingjian.Judgement.Patterns;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Contract;

/// <summary>The thresholds inside the models, and trials of what other thresholds would have found. Scoped to the caller.</summary>
public interface IModelThresholds
{
    /// <summary>The thresholds of a check that a bureau may tune.</summary>
    IReadOnlyList<ModelThreshold> ListThresholds(Pattern check);

    /// <summary>Reruns one model over as much of an area's past as is possible while a user waits; refused if a threshold is out of its range.</summary>
    /// <param name="code">The model.</param>
    /// <param name="thresholds">By <see cref="ModelThreshold.Key"/>; those that are not named stay.</param>
    /// <param name="division">The area.</param>
    /// <param name="from">First day.</param>
    /// <param name="to">Last day.</param>
    /// <param name="answered">Findings whose true outcome officers know; these are recalculated first.</param>
    /// <param name="ct">Cancels.</param>
    Task<Outcome<ThresholdTrial>> RunTrial(
        string code,
        IReadOnlyDictionary<string, decimal> thresholds,
        string division,
        DateOnly from,
        DateOnly to,
        IReadOnlySet<string> answered,
        CancellationToken ct
    );
}

/// <summary>One threshold of a model.</summary>
/// <param name="Key">Code of the model and name in the law file, such as <c>P31.evidence</c>.</param>
/// <param name="Word">Chinese.</param>
/// <param name="Value">In the rule.</param>
/// <param name="Least">The least that may be set.</param>
/// <param name="Most">The greatest.</param>
/// <param name="Decimals">How many it may have.</param>
public sealed record ModelThreshold(string Key, string Word, decimal Value, decimal Least, decimal Most, int Decimals);

/// <summary>A hit under other thresholds.</summary>
/// <param name="Outlet">The outlet.</param>
/// <param name="Factor">HJ 212 code; empty for several.</param>
/// <param name="FactorName">Chinese.</param>
/// <param name="From">Beginning of its window.</param>
/// <param name="Say">Chinese, with numbers.</param>
/// <param name="Fate">What becomes of it.</param>
/// <param name="FindingId">Null for one of the sample.</param>
public sealed record TriedHit(SourceOutlet Outlet, string Factor, string FactorName, DateTimeOffset From, string Say, ClueFate Fate, string? FindingId);

/// <summary>Some outlets of an area over some days, whether anything was found there or not.</summary>
/// <param name="Outlets">How many were looked at.</param>
/// <param name="Of">How many the area has.</param>
/// <param name="From">First day.</param>
/// <param name="To">Last day.</param>
public sealed record TriedSample(int Outlets, int Of, DateOnly From, DateOnly To);

/// <summary>What one model finds under other thresholds.</summary>
/// <param name="Findings">How many findings it has in the days asked.</param>
/// <param name="Past">The recalculated findings that the current or the new thresholds produce.</param>
/// <param name="Sample">Where new hits were looked for.</param>
/// <param name="Sampled">The hits there, under either thresholds.</param>
public sealed record ThresholdTrial(int Findings, IReadOnlyList<TriedHit> Past, TriedSample Sample, IReadOnlyList<TriedHit> Sampled);
