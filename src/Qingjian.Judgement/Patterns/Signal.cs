namespace Qingjian.Judgement.Patterns;

/// <summary>One quantity of an outlet by its hours, whether it came as a factor or stands beside the values of others.</summary>
internal sealed class Signal(Dictionary<DateTime, double> values)
{
    /// <summary>None where the outlet has no such value.</summary>
    internal static IEnumerable<Signal> Of(IReadOnlyList<FactorSeries> factors, string? factor, Func<SeriesHour, decimal?>? beside = null)
    {
        var values = new Dictionary<DateTime, double>();
        foreach (var series in factors.Where(series => beside is not null || series.Factor == factor))
        foreach (var hour in series.Hours)
            if (((series.Factor == factor ? hour.Value : null) ?? beside?.Invoke(hour)) is { } value)
                values.TryAdd(hour.Start, (double)value);
        return values.Count == 0 ? [] : [new(values)];
    }

    internal double? At(DateTime hour) => values.TryGetValue(hour, out var value) ? value : null;

    /// <summary>A value for each hour; NaN where there is none.</summary>
    internal double[] Between(DateTime from, DateTime until) =>
        [.. Enumerable.Range(0, Math.Max(0, (int)(until - from).TotalHours)).Select(hour => At(from.AddHours(hour)) ?? double.NaN)];
}
