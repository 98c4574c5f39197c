using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Gateway;

namespace Qingjian.Monitoring.Ingestion.Readings;

/// <summary>风向: where the wind came from in some hours, by each logger that reports it.</summary>
internal static class ListWinds
{
    private const string DirectionCode = "a01008",
        Speed = "a01007";
    private static readonly TimeSpan MaxPeriod = TimeSpan.FromHours(72);

    // Force 0 of GB/T 28591-2012: smoke rises straight up, whatever the vane says.
    private const decimal CalmSpeed = 0.2m;

    /// <param name="Degrees">Clockwise from north.</param>
    /// <param name="Speed">In m/s; null when the logger does not report it.</param>
    internal sealed record Hour(DateTimeOffset At, decimal Degrees, decimal? Speed);

    /// <param name="Hours">The hours with wind, oldest first.</param>
    internal sealed record Station(string MonitorId, string Name, string EnterpriseName, IReadOnlyList<Hour> Hours);

    /// <param name="from">First hour.</param>
    /// <param name="until">End of the last hour.</param>
    /// <param name="stations">Loggers the caller may see.</param>
    /// <param name="readings">Their hours.</param>
    public static Outcome<List<Station>> Handle(DateTimeOffset from, DateTimeOffset until, VisibleStations stations, IReadings readings)
    {
        if (until <= from || until - from > MaxPeriod)
            return Refusal.OfField("wind-hours", "until", $"请选择不超过{MaxPeriod.TotalHours:0}小时的时段。");
        var winds = readings
            .ListAll(PeriodKind.Hour, from, until, stations.ListMns())
            .Select(reading => (reading.Mn, Hour: ToWindHour(reading)))
            .Where(each => each.Hour is not null)
            .ToLookup(each => each.Mn, each => each.Hour!, StringComparer.OrdinalIgnoreCase);
        return stations
            .All.Where(station => winds.Contains(station.Mn))
            .Select(station => new Station(station.MonitorId, station.Name, station.EnterpriseName, [.. winds[station.Mn].OrderBy(hour => hour.At)]))
            .OrderBy(station => station.EnterpriseName, StringComparer.Ordinal)
            .ToList();
    }

    internal static Hour? ToWindHour(Reading reading)
    {
        if (reading.Find(DirectionCode) is not { Flag: 'N', Suspect: false, Value: { } degrees })
            return null;
        var speed = reading.Find(Speed)?.Value;
        return speed <= CalmSpeed ? null : new(reading.Time, degrees, speed);
    }
}
