namespace Qingjian.Ambient.Tracing;

/// <summary>The hourly concentrations of an outlet, as its loggers of record sent them.</summary>
internal sealed class OutfallHours(IStations stations, IReadings readings)
{
    public static string UnitOf(Medium medium) => medium is Medium.Air ? "mg/m3" : "mg/L";

    public bool IsMonitored(string outletId) => stations.ListForOutlet(outletId).Count > 0;

    /// <summary>A curve for each cause, in <see cref="UnitOf"/>. Hours of fault, calibration and maintenance are left out; those over the range count.
    /// </summary>
    public IEnumerable<(TracingRules.Cause Cause, List<TracePoint> Curve)> ReadCurves(
        OutletDuties outlet,
        IReadOnlyList<TracingRules.Cause> causes,
        DateTimeOffset since,
        DateTimeOffset until
    )
    {
        var id = outlet.Outlet.Id;
        var hourlyReadings = stations
            .ListForOutlet(id)
            .SelectMany(station => readings.Of(station.Mn, PeriodKind.Hour, since, until), (station, hour) => (station, hour))
            .ToList();
        foreach (var cause in causes)
        {
            var unit = outlet.Factors.FirstOrDefault(factor => factor.Code == cause.Code)?.Unit ?? "";
            var ratio = Amounts.Ratio(unit, UnitOf(outlet.Outlet.Medium)) ?? 1;
            var curve = new SortedDictionary<DateTimeOffset, double>();
            foreach (var (station, hour) in hourlyReadings)
                if (
                    hour.Find(cause.Code) is { Value: { } value, Flag: 'N' or 'T', Suspect: false }
                    && station.OutletOf(cause.Code, BeijingTime.DayOf(hour.Time)) is { Record: true } binding
                    && binding.OutletId == id
                )
                    curve[hour.Time] = (double)(value * ratio);
            yield return (cause, [.. curve.Select(point => new TracePoint(point.Key, point.Value))]);
        }
    }
}
