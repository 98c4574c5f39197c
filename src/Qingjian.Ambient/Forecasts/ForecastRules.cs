namespace Qingjian.Ambient.Forecasts;

/// <summary>How forecasts of air are checked, as <c>law/forecast-evaluation</c> says.</summary>
/// <param name="HeavyAbove">A day with a greater AQI is one of heavy pollution.</param>
/// <param name="RangePercent">A single index stands for the range of so much below and above it.</param>
internal sealed record ForecastRules(int HeavyAbove, int RangePercent, int SameDayUntilHour)
{
    /// <summary>What was in force at this instant is the forecast of so many days ahead.</summary>
    public DateTimeOffset Deadline(DateOnly day, int lead) =>
        lead == 0 ? BeijingTime.StartOf(day).AddHours(SameDayUntilHour) : BeijingTime.EndOf(day.AddDays(-lead));

    public (int Low, int High) Around(int index) => ((int)Math.Ceiling(index * (100m - RangePercent) / 100), index * (100 + RangePercent) / 100);
}
