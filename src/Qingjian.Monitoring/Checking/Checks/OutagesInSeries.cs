using Qingjian.Judgement.Patterns;
using Qingjian.Monitoring.Ingestion.Outages;

namespace Qingjian.Monitoring.Checking.Checks;

/// <summary>Keeps the checks from blaming a plant for what was missing or late in an outage of the platform.</summary>
internal static class OutagesInSeries
{
    /// <summary>Whether an outage overlaps the hour that starts at the given Beijing clock time.</summary>
    public static bool Touches(this ExcusedHours excused, DateTime from) => excused.OutageTime(from, TimeSpan.FromHours(1)) > TimeSpan.Zero;

    /// <summary>The series with its excused hours marked, and with the time of outages taken out of each delay.</summary>
    public static FactorSeries MarkExcused(this ExcusedHours excused, string outletId, FactorSeries series)
    {
        if (series.Hours is not [var first, ..] || excused.Ours.MeasureOverlap(BeijingTime.InstantOf(first.Start), DateTimeOffset.MaxValue) == TimeSpan.Zero)
            return series;
        return series with { Hours = [.. series.Hours.Select(MarkHour)] };

        SeriesHour MarkHour(SeriesHour hour)
        {
            var isExcused = hour.Received ? excused.Touches(hour.Start) : excused.IsExcused(outletId, series.Factor, hour.Start);
            var outageDelay = excused.OutageTime(hour.Start.AddHours(1), hour.Delay ?? TimeSpan.Zero);
            return isExcused || outageDelay > TimeSpan.Zero ? hour with { Excused = isExcused, Delay = hour.Delay - outageDelay } : hour;
        }
    }

    private static TimeSpan OutageTime(this ExcusedHours excused, DateTime from, TimeSpan length) =>
        excused.Ours.MeasureOverlap(BeijingTime.InstantOf(from), BeijingTime.InstantOf(from + length));
}
