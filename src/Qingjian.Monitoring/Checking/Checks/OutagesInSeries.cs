using Qingjian.Judgement.Patterns;
using Qingjian.Monitoring.Ingestion.Outages;

namespace Qingjian.Monitoring.Checking.Checks;

/// <summary>Keeps the checks from blaming a plant for what was missing or late in an outage of the platform.</summary>
internal static class OutagesInSeries
{
    /// <summary>Whether an outage overlaps the hour that starts at the given Beijing clock time.</summary>
    public static bool Touches(this ExcusedHours excused, DateTime from) => excused.Within(from, TimeSpan.FromHours(1)) > TimeSpan.Zero;

    /// <summary>The series with its excused hours marked, and with the time of outages taken out of each delay.</summary>
    public static FactorSeries Mark(this ExcusedHours excused, string outletId, FactorSeries series)
    {
        if (series.Hours is not [var first, ..] || excused.Ours.Within(BeijingTime.InstantOf(first.Start), DateTimeOffset.MaxValue) == TimeSpan.Zero)
            return series;
        return series with { Hours = [.. series.Hours.Select(Marked)] };

        SeriesHour Marked(SeriesHour hour)
        {
            var lost = hour.Received ? excused.Touches(hour.Start) : excused.Holds(outletId, series.Factor, hour.Start);
            var ours = excused.Within(hour.Start.AddHours(1), hour.Delay ?? TimeSpan.Zero);
            return lost || ours > TimeSpan.Zero ? hour with { Excused = lost, Delay = hour.Delay - ours } : hour;
        }
    }

    private static TimeSpan Within(this ExcusedHours excused, DateTime from, TimeSpan length) =>
        excused.Ours.Within(BeijingTime.InstantOf(from), BeijingTime.InstantOf(from + length));
}
