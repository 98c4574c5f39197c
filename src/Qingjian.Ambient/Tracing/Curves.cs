using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Tracing;

/// <summary>The value of the hour that begins at the given time.</summary>
internal sealed record TracePoint(DateTimeOffset At, double Value);

/// <summary>Curves of one factor: points in order of time, none for an hour without a value.</summary>
internal static class Curves
{
    public static List<TracePoint> ToCurve(this IEnumerable<SiteReading> readings, string code) =>
        [.. readings.Where(reading => reading.Values.ContainsKey(code)).Select(reading => new TracePoint(reading.At, (double)reading.Values[code]))];

    public static List<TracePoint> Within(this IEnumerable<TracePoint> curve, DateTimeOffset since, DateTimeOffset until) =>
        [.. curve.Where(point => point.At >= since && point.At < until)];

    /// <summary>Three significant digits, for a sentence.</summary>
    public static string FormatValue(double value) =>
        $"{value.RoundTo(value == 0 ? 0 : Math.Clamp(2 - (int)Math.Floor(Math.Log10(Math.Abs(value))), 0, 8)):0.########}";
}
