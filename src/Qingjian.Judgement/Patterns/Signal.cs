namespace Qingjian.Judgement.Patterns;

/// <summary>The hourly values of one quantity of an outlet, whether it was sent as a factor or attached to the values of other factors.</summary>
internal sealed class Signal(Dictionary<DateTime, double> values)
{
    /// <summary>Returns one signal, or none if the outlet has no such values.</summary>
    internal static IEnumerable<Signal> Extract(IReadOnlyList<FactorSeries> factors, string? factor, Func<SeriesHour, decimal?>? attachedValue = null)
    {
        var values = new Dictionary<DateTime, double>();
        foreach (var series in factors.Where(series => attachedValue is not null || series.Factor == factor))
        foreach (var hour in series.Hours)
            if (((series.Factor == factor ? hour.Value : null) ?? attachedValue?.Invoke(hour)) is { } value)
                values.TryAdd(hour.Start, (double)value);
        return values.Count == 0 ? [] : [new(values)];
    }

    internal double? At(DateTime hour) => values.TryGetValue(hour, out var value) ? value : null;

    /// <summary>A value for each hour; NaN where there is none.</summary>
    internal double[] Between(DateTime from, DateTime until) =>
        [.. Enumerable.Range(0, Math.Max(0, (int)(until - from).TotalHours)).Select(hour => At(from.AddHours(hour)) ?? double.NaN)];
}
