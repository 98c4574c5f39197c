using Qingjian.Judgement.Patterns;

namespace Qingjian.Bench.Detection;

/// <summary>The outlets and manipulations on which models may be tuned and thresholds are set.</summary>
internal static class Training
{
    /// <param name="simulated">Simulated outlets, of 60 days each.</param>
    public static IEnumerable<Outlet> Outlets(int simulated, int seed) =>
        RealOutlets.All(training: true).Concat(SimulatedOutlet.Many(OutletKind.Training, simulated, 60, seed));

    public static List<Trial> Trials(int simulated, int seed, PatternRule rule) => Trial.Of(Outlets(simulated, seed), Manipulation.Training, 2, seed, rule);
}
