using Qingjian.Judgement.Patterns;

namespace Qingjian.Bench.Detection.HeldOut;

/// <summary>Months, outlets and seeds that training has not seen. Half of the simulated kinds and half of the classes are new as well.</summary>
internal static class HeldOutTrials
{
    private static readonly Manipulation[] Classes = [.. Manipulation.Training, .. Unseen.Manipulations];

    /// <summary>Real months are few, so each takes many manipulations, every one in a copy of its own.</summary>
    public static List<Trial> Real(PatternRule rule) => Trial.Of(RealOutlets.All(training: false), Classes, 12, Unseen.Seed, rule);

    /// <summary>A month of so many outlets, each once untouched and once manipulated.</summary>
    public static List<Trial> Simulated(int outlets, PatternRule rule) =>
        Trial.Of(SimulatedOutlet.Many([.. OutletKind.Training, .. Unseen.Kinds], outlets, 30, Unseen.Seed), Classes, 1, Unseen.Seed + 1, rule);
}
