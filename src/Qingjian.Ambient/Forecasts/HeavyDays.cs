namespace Qingjian.Ambient.Forecasts;

/// <summary>How days of heavy pollution were forecast, of the days that have both a forecast and a measured index.</summary>
/// <param name="Hits">Forecast, and came.</param>
/// <param name="Misses">Came, and was not forecast.</param>
/// <param name="FalseAlarms">Forecast, and did not come.</param>
internal sealed record HeavyDays(int Days, int Hits, int Misses, int FalseAlarms)
{
    public static HeavyDays Of(IReadOnlyList<(bool Forecast, bool Came)> days) =>
        new(days.Count, days.Count(day => day is (true, true)), days.Count(day => day is (false, true)), days.Count(day => day is (true, false)));
}
