using Qingjian.Judgement.Transmission;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Monitoring.Ingestion.Storage;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Gateway.Backfill;

/// <summary>Finds the periods that a logger has not sent, kind by kind. A kind that it never sends does not count as missing, nor does anything before the
/// first value of a kind.</summary>
internal static class MissingPeriods
{
    private static readonly TimeSpan HistoryLookBack = TimeSpan.FromDays(30);

    /// <summary>The command that requests each kind of period.</summary>
    public static readonly IReadOnlyList<(PeriodKind Kind, int Command)> Kinds = [(PeriodKind.Hour, 2061), (PeriodKind.Minute, 2051), (PeriodKind.Day, 2031)];

    public static TimeSpan StepOf(PeriodKind kind, Station station) =>
        kind switch
        {
            PeriodKind.Hour => TimeSpan.FromHours(1),
            PeriodKind.Day => TimeSpan.FromDays(1),
            _ => station.MinInterval > TimeSpan.Zero ? station.MinInterval : TimeSpan.FromMinutes(10),
        };

    /// <summary>Starts of missing periods, in order, Beijing clock.</summary>
    /// <param name="store">Readings.</param>
    /// <param name="station">The logger.</param>
    /// <param name="kind">Minute, hour or day.</param>
    /// <param name="now">Beijing clock.</param>
    /// <param name="rule">When a value is missing, and how far back-fill counts.</param>
    /// <param name="isStopped">Whether a period is covered by a confirmed stop.</param>
    public static List<DateTime> ListMissing(
        IReadingStore store,
        Station station,
        PeriodKind kind,
        DateTime now,
        TransmissionRule rule,
        Func<DateTime, TimeSpan, bool> isStopped
    )
    {
        var step = StepOf(kind, station);
        var windowStart = now - rule.Window;
        // A period may be as late after its end as an hour value of the same medium.
        var dueBefore = now - step - (rule.MissingAfter(station.Medium) - TimeSpan.FromHours(1));
        var from = kind == PeriodKind.Day ? windowStart.Date.AddDays(1) : windowStart.Date.AddHours(windowStart.Hour + 1);
        var presentStarts = store
            .Read(station.Mn, kind, ToLocalSeconds(from), ToLocalSeconds(now))
            .Select(reading => DateTime.UnixEpoch.AddSeconds(reading.Time))
            .ToHashSet();
        if (store.FindLatest(station.Mn, kind, ToLocalSeconds(from - HistoryLookBack), ToLocalSeconds(from)) is null)
        {
            if (presentStarts.Count == 0)
                return [];
            from = presentStarts.Min();
        }
        var missing = new List<DateTime>();
        for (var start = from; start <= dueBefore; start += step)
            if (!presentStarts.Contains(start) && station.Bindings.Any(binding => binding.IsValidOn(DateOnly.FromDateTime(start))) && !isStopped(start, step))
                missing.Add(start);
        return missing;
    }

    /// <summary>How many of the periods are there.</summary>
    public static int CountPresent(IReadingStore store, Station station, PeriodKind kind, DateTime from, DateTime to) =>
        store.Read(station.Mn, kind, ToLocalSeconds(from), ToLocalSeconds(to) + 1).Count;

    private static long ToLocalSeconds(DateTime clock) => Beijing.LocalSeconds(BeijingTime.InstantOf(clock));
}
