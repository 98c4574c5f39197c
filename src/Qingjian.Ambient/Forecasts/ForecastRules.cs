namespace Qingjian.Ambient.Forecasts;

/// <summary>How forecasts of air are checked, as <c>law/forecast-evaluation</c> says.</summary>
/// <param name="HeavyAbove">A day with a greater AQI is one of heavy pollution.</param>
/// <param name="RangePercent">A single index represents the range from this percentage below it to this percentage above it.</param>
internal sealed record ForecastRules(int HeavyAbove, int RangePercent, int SameDayUntilHour)
{
    /// <summary>The forecast in force at the returned instant counts as the forecast made that many days ahead.</summary>
    public DateTimeOffset Deadline(DateOnly day, int lead) =>
        lead == 0 ? BeijingTime.StartOf(day).AddHours(SameDayUntilHour) : BeijingTime.EndOf(day.AddDays(-lead));

    public (int Low, int High) RangeAround(int index) => ((int)Math.Ceiling(index * (100m - RangePercent) / 100), index * (100 + RangePercent) / 100);
}
