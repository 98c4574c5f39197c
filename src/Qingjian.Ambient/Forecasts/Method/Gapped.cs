namespace Qingjian.Ambient.Forecasts.Method;

/// <summary>Arithmetic on hours with gaps: NaN takes no part, and is the answer where nothing does.</summary>
internal static class Gapped
{
    private const int Digits = 4;

    public static double Mean(ReadOnlySpan<double> values)
    {
        var (sum, count) = (0.0, 0);
        foreach (var value in values)
            if (!double.IsNaN(value))
                (sum, count) = (sum + value, count + 1);
        return sum / count;
    }

    /// <summary>The greatest sliding mean of eight hours.</summary>
    public static double EightHourPeak(ReadOnlySpan<double> values)
    {
        var peak = double.NaN;
        for (var first = 0; first + 8 <= values.Length; first++)
            peak = double.MaxNumber(peak, Mean(values.Slice(first, 8)));
        return peak;
    }

    /// <summary>Answers the mean of so many hours before an hour, each in constant time.</summary>
    public static Func<int, int, double> MeansBefore(double[] values)
    {
        var (sums, counts) = (new double[values.Length + 1], new int[values.Length + 1]);
        for (var hour = 0; hour < values.Length; hour++)
            (sums[hour + 1], counts[hour + 1]) = double.IsNaN(values[hour]) ? (sums[hour], counts[hour]) : (sums[hour] + values[hour], counts[hour] + 1);
        return (end, hours) => (sums[end] - sums[Math.Max(0, end - hours)]) / (counts[end] - counts[Math.Max(0, end - hours)]);
    }

    public static double OrNought(double value) => double.IsNaN(value) ? 0 : value;

    /// <summary>As it is kept and shown: four digits, and null for none.</summary>
    public static double? Shown(double value) =>
        !double.IsFinite(value) ? null
        : value == 0 ? 0
        : value.RoundTo(Math.Clamp(Digits - 1 - (int)Math.Floor(Math.Log10(Math.Abs(value))), 0, 12));
}
