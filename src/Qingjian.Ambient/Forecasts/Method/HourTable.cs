using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Forecasts.Method;

/// <summary>The hours of some whole Beijing days, by factor. An hour without a value is NaN.</summary>
internal sealed class HourTable
{
    private readonly Dictionary<string, double[]> series = [];
    private readonly DateOnly first;
    private readonly int length;

    private HourTable(DateOnly first, int length) => (this.first, this.length) = (first, length);

    /// <param name="until">Exclusive; what lies outside the days is left out.</param>
    public static HourTable Of(IEnumerable<SiteReading> readings, DateOnly first, DateOnly until)
    {
        var (table, start) = (new HourTable(first, (until.DayNumber - first.DayNumber) * 24), BeijingTime.StartOf(first));
        foreach (var reading in readings)
            if ((int)Math.Floor((reading.At - start).TotalHours) is >= 0 and var hour && hour < table.length)
                foreach (var (code, value) in reading.Values)
                {
                    if (!table.series.TryGetValue(code, out var values))
                        table.series[code] = values = Missing(table.length);
                    values[hour] = (double)value;
                }
        return table;
    }

    /// <summary>Of each hour the mean of those who have it. All tables hold the same days.</summary>
    public static HourTable Mean(IReadOnlyList<HourTable> tables)
    {
        if (tables is [var only])
            return only;
        var mean = new HourTable(tables[0].first, tables[0].length);
        foreach (var same in tables.SelectMany(table => table.series).GroupBy(pair => pair.Key, pair => pair.Value))
            mean.series[same.Key] = [.. Enumerable.Range(0, mean.length).Select(hour => Gapped.Mean([.. same.Select(values => values[hour])]))];
        return mean;
    }

    public bool Has(string code) => series.ContainsKey(code);

    /// <summary>A copy of so many days of one factor; they may reach beyond the table.</summary>
    public double[] Days(string code, DateOnly from, int days)
    {
        var (cut, offset) = (Missing(days * 24), (from.DayNumber - first.DayNumber) * 24);
        if (series.TryGetValue(code, out var values))
            for (var hour = Math.Max(0, -offset); hour < cut.Length && offset + hour < length; hour++)
                cut[hour] = values[offset + hour];
        return cut;
    }

    /// <summary>The values of each hour of a day, by code.</summary>
    public Dictionary<int, IReadOnlyDictionary<string, decimal>> On(DateOnly day)
    {
        var all = series.Keys.Select(code => (Code: code, Hours: Days(code, day, 1))).ToList();
        return Enumerable
            .Range(0, 24)
            .ToDictionary(
                hour => hour,
                IReadOnlyDictionary<string, decimal> (hour) =>
                    all.Where(one => !double.IsNaN(one.Hours[hour])).ToDictionary(one => one.Code, one => one.Hours[hour].ToDecimal())
            );
    }

    private static double[] Missing(int hours) => [.. Enumerable.Repeat(double.NaN, hours)];
}
