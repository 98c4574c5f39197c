using MathNet.Numerics.Statistics;

namespace Qingjian.Ambient.Tracing;

/// <summary>The level and noise of some values, calculated so that a few peaks do not affect them.</summary>
/// <param name="Spread">The standard deviation estimated from the median absolute deviation.</param>
internal readonly record struct Usual(double Median, double Spread)
{
    public static Usual Of(IEnumerable<double> values)
    {
        var all = values.ToList();
        var median = all.Median();
        var deviations = all.ConvertAll(value => Math.Abs(value - median));
        // An instrument with coarse steps shows one value most of the time, so its median deviation is zero.
        return new(median, deviations.Median() is > 0 and var deviation ? 1.4826 * deviation : 1.2533 * deviations.Average());
    }

    public double ThresholdAt(double spreads) => Median + spreads * Spread;
}
