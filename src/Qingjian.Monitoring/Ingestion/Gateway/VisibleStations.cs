using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Gateway;

/// <summary>The stations that the current caller may see: those of the caller's area or own enterprise. Other stations are treated as non-existent.</summary>
internal sealed class VisibleStations(IStations stations, CallerContext caller)
{
    public IEnumerable<Station> All => stations.All.Where(MaySee);

    public IReadOnlySet<string> ListMns() => All.Select(station => station.Mn).ToHashSet(StringComparer.OrdinalIgnoreCase);

    public IEnumerable<Station> ListForOutlet(string outletId) => stations.ListForOutlet(outletId).Where(MaySee);

    /// <summary>Lists the stations that report for an outlet on a Beijing day, with those that supply the values of record first.</summary>
    public List<(Station Station, StationBinding Binding)> ListBindingsOn(string outletId, DateOnly day) =>
        [
            .. ListForOutlet(outletId)
                .Select(station =>
                    (Station: station, Binding: station.Bindings.FirstOrDefault(binding => binding.OutletId == outletId && binding.IsValidOn(day))!)
                )
                .Where(each => each.Binding is not null)
                .OrderByDescending(each => each.Binding.Record),
        ];

    /// <summary>Finds a station by its monitor id; null when it is unknown or the caller may not see it.</summary>
    public Station? Find(string monitorId) => stations.All.FirstOrDefault(station => station.MonitorId == monitorId && MaySee(station));

    public Station? FindByMn(string mn) => stations.Find(mn) is { } station && MaySee(station) ? station : null;

    public bool MaySee(Station station)
    {
        var who = caller.Current;
        return station.Division.StartsWith(who.Division, StringComparison.Ordinal) && who.Sees(station.EnterpriseId);
    }
}
