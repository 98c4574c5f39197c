namespace Qingjian.Ambient.Forecasts;

/// <summary>How well days of heavy pollution were forecast, counting only days that have both a forecast and a measured index.</summary>
/// <param name="Hits">Days on which heavy pollution was forecast and occurred.</param>
/// <param name="Misses">Days on which it occurred but was not forecast.</param>
/// <param name="FalseAlarms">Days on which it was forecast but did not occur.</param>
internal sealed record HeavyDays(int Days, int Hits, int Misses, int FalseAlarms)
{
    public static HeavyDays Of(IReadOnlyList<(bool Forecast, bool Came)> days) =>
        new(days.Count, days.Count(day => day is (true, true)), days.Count(day => day is (false, true)), days.Count(day => day is (true, false)));
}
