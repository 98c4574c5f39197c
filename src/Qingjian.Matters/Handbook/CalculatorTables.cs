namespace Qingjian.Matters.Handbook;

/// <summary>Where the figures of a calculator come from.</summary>
internal record TableSource(string Document, string Clause, [property: TrustWord] string Trust)
{
    public static TableSource Of(Rule rule) => new(rule.Document, rule.Clause, rule.Trust.Word());
}

/// <param name="Decimals">Places to which a multiple is rounded, half to even.</param>
internal sealed record MultipleRule(string Document, string Clause, string Trust, int Decimals) : TableSource(Document, Clause, Trust);

/// <param name="Air">Per cent of oxygen in air.</param>
/// <param name="UndefinedFrom">The oxygen percentage at and above which no conversion is made.</param>
internal sealed record OxygenRule(string Document, string Clause, string Trust, decimal Air, decimal UndefinedFrom) : TableSource(Document, Clause, Trust);

/// <summary>Noise at a plant's boundary, in dB(A).</summary>
/// <param name="FrequentPeak">By how much the peak of frequent noise may exceed the night limit.</param>
/// <param name="OccasionalPeak">By how much the peak of occasional noise may exceed the night limit.</param>
internal sealed record NoiseLimits(string Document, string Clause, string Trust, IReadOnlyList<NoiseZone> Zones, int FrequentPeak, int OccasionalPeak)
    : TableSource(Document, Clause, Trust);

internal sealed record NoiseZone(string Name, int Daytime, int Night);

/// <summary>The background correction subtracted from a measured noise level, in dB(A).</summary>
/// <param name="Corrections">Corrections by the rounded difference from the background. Above the last step nothing is subtracted; below the first no level can
/// be given.</param>
/// <param name="MaskedWithin">If no level can be given, a measurement at most this far above the limit counts as compliant.</param>
internal sealed record NoiseCorrection(string Document, string Clause, string Trust, IReadOnlyList<NoiseStep> Corrections, int MaskedWithin)
    : TableSource(Document, Clause, Trust);

internal sealed record NoiseStep(int DifferenceFrom, int DifferenceTo, int Subtract);

/// <summary>Samples of waste water in one cycle of production.</summary>
/// <param name="Cycles">From the shortest cycle up.</param>
internal sealed record WaterSampling(string Document, string Clause, string Trust, int LeastSamples, IReadOnlyList<WaterCycle> Cycles)
    : TableSource(Document, Clause, Trust);

/// <param name="CycleHours">The longest cycle that the rule applies to; null for all longer cycles and for production without a cycle.</param>
/// <param name="ApartHours">Least time between two samples.</param>
internal sealed record WaterCycle(int? CycleHours, int ApartHours);

/// <summary>Samples of a stack.</summary>
/// <param name="SamplesInHour">The number of samples at equal intervals when the hour is not sampled continuously, in the words of the standard.</param>
/// <param name="Ducts">Round ducts from the narrowest up.</param>
internal sealed record StackSampling(string Document, string Clause, string Trust, string SamplesInHour, IReadOnlyList<RoundDuct> Ducts)
    : TableSource(Document, Clause, Trust);

/// <param name="DiameterBelow">Metres; null for all wider ones.</param>
/// <param name="Rings">Rings of equal area; null where the centre alone is measured.</param>
internal sealed record RoundDuct(decimal? DiameterBelow, string? Rings, string SamplingPoints);
