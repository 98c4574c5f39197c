using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Readings;

/// <summary>The newest wind of the last three hours at each source whose logger reports one.</summary>
internal sealed class WindsOnMap(VisibleStations stations, IReadings readings, TimeProvider clock) : IMapLayer
{
    public string Key => "winds";
    public Permission Duty => Permission.ReadReadings;

    public Task<IReadOnlyList<MapMark>> ListMarks(CancellationToken ct)
    {
        var now = clock.GetUtcNow();
        var winds = readings
            .ListAll(PeriodKind.Hour, now.AddHours(-3), now, stations.ListMns())
            .ToLookup(reading => reading.Mn, ListWinds.ToWindHour, StringComparer.OrdinalIgnoreCase);
        return Task.FromResult<IReadOnlyList<MapMark>>([
            .. from station in stations.All
            let wind = winds[station.Mn].MaxBy(hour => hour?.At)
            where wind is not null
            select new MapMark(
                station.EnterpriseId,
                $"{station.EnterpriseName} {wind.At.ToOffset(BeijingTime.Offset):H时}",
                "风",
                $"{Compass.ToWord((double)wind.Degrees)}风{wind.Speed: 0.# m/s}",
                Tone.Blue,
                $"/sources/{station.EnterpriseId}"
            ),
        ]);
    }
}
