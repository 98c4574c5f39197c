using MathNet.Numerics.Statistics;

namespace Qingjian.Ambient.Emissions;

/// <summary>Whether two series rise and fall together: Spearman's coefficient, with its interval of 95 % by Fisher's z.</summary>
/// <param name="Name">The series that the concentration is compared with.</param>
/// <param name="Points">The number of days or months that have values in both series.</param>
/// <param name="Coefficient">Null with too few points, and for a series that never changes.</param>
/// <param name="Say">The interpretation, in words.</param>
internal sealed record RankRelation(string Name, int Points, double? Coefficient, double? Low, double? High, string Say)
{
    private const int MinPoints = 8;

    /// <param name="name">The name of the second value of each point.</param>
    /// <param name="points">In time order. If each point has a third value, its effect is removed from both series.</param>
    public static RankRelation Of(string name, IReadOnlyList<double[]> points)
    {
        if (points.Count < MinPoints)
            return new(name, points.Count, Coefficient: null, Low: null, High: null, $"数据不足，至少需{MinPoints}组");
        var ranks = points[0].Select((_, at) => points.Select(point => point[at]).Ranks()).ToList();
        var (firstRanks, secondRanks) = ranks is [var a, var b, var third] ? (RemoveEffect(a, third), RemoveEffect(b, third)) : (ranks[0], ranks[1]);
        if (!(firstRanks.StandardDeviation() > 1e-6 && secondRanks.StandardDeviation() > 1e-6))
            return new(name, points.Count, Coefficient: null, Low: null, High: null, "数值无独立变化，无法比较");
        var coefficient = Correlation.Pearson(firstRanks, secondRanks);
        // Consecutive days are autocorrelated, so there are fewer independent points than days (Bartlett).
        var autocorrelation = Math.Clamp(Autocorrelate(firstRanks) * Autocorrelate(secondRanks), 0, 1);
        var effectiveCount = points.Count * (1 - autocorrelation) / (1 + autocorrelation) - 1 - ranks.Count;
        var (middle, margin) = (
            Math.Atanh(Math.Clamp(coefficient, -0.999, 0.999)),
            effectiveCount > 0 ? 1.96 * Math.Sqrt(1.06 / effectiveCount) : double.PositiveInfinity
        );
        var (low, high) = (Math.Tanh(middle - margin), Math.Tanh(middle + margin));
        var conclusion =
            low > 0 ? "该项数值较高时，浓度通常也较高"
            : high < 0 ? "该项数值较高时，浓度通常较低"
            : "未发现明显关系，但不能排除";
        return new(name, points.Count, coefficient.RoundTo(2), low.RoundTo(2), high.RoundTo(2), conclusion);
    }

    private static double Autocorrelate(double[] series) => Correlation.Pearson(series[1..], series[..^1]) is var found && double.IsFinite(found) ? found : 0;

    private static double[] RemoveEffect(double[] series, double[] cause)
    {
        var slope = cause.Variance() > 0 ? series.Covariance(cause) / cause.Variance() : 0;
        return [.. series.Zip(cause, (value, causeValue) => value - slope * causeValue)];
    }
}
