using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Quality;

/// <param name="Until">End of the hour, by which people name it.</param>
internal sealed record AirOfHour(DateTimeOffset Until, AirVerdict Air);

/// <summary>How the air of an area or a station is now.</summary>
/// <param name="Now">Null if no values have arrived recently.</param>
/// <param name="Trend">Indices of the last hours, the oldest first.</param>
internal sealed record AirPlace(string Division, string Name, AirOfHour? Now, IReadOnlyList<int?> Trend);

/// <summary>实时报 of an area, its counties and its stations.</summary>
internal sealed class AirHours(ISites sites, AirEvaluation evaluation, TimeProvider clock)
{
    private const int TrendHours = 24,
        FreshHours = 3;

    /// <param name="Department">Set only if the station belongs to a department other than the bureau's.</param>
    internal sealed record Station(string Id, double Longitude, double Latitude, string? Department, AirPlace Place, SitePurpose? Purpose);

    internal sealed record CurrentAir(AirPlace Area, IReadOnlyList<AirPlace> Counties, IReadOnlyList<Station> Stations);

    public async Task<IReadOnlyList<AirOfHour>> LoadHours(IEnumerable<AmbientSite> stations, DateTimeOffset from, DateTimeOffset until, CancellationToken ct) =>
        AverageByHour(await sites.Readings([.. stations.Select(station => station.Id)], SitePeriod.Hour, from, until, ct));

    public async Task<CurrentAir> LoadCurrent(QualityArea area, CancellationToken ct)
    {
        var now = clock.GetUtcNow();
        var end = now.AddTicks(-(now.UtcTicks % TimeSpan.TicksPerHour));
        var openSites = area.Sites.Where(site => site is { Kind: SiteKind.Air, Closed: false }).ToList();
        var readings = (await sites.Readings(openSites.ConvertAll(site => site.Id), SitePeriod.Hour, end.AddHours(-TrendHours), end, ct)).ToLookup(reading =>
            reading.SiteId
        );
        return new(
            BuildPlace(area.Code, area.Name, area.Stations),
            [.. area.Counties.Where(county => county.Stations.Any(openSites.Contains)).Select(county => BuildPlace(county.Code, county.Name, county.Stations))],
            openSites.ConvertAll(site => new Station(
                site.Id,
                site.Longitude,
                site.Latitude,
                site.Purpose is not null ? null : site.Department,
                BuildPlace(site.Division, site.Name, [site]),
                site.Purpose
            ))
        );

        AirPlace BuildPlace(string division, string name, IReadOnlyList<AmbientSite> stations)
        {
            var placeReadings = stations.SelectMany(station => readings[station.Id]).ToList();
            var hours = AverageByHour(placeReadings).ToDictionary(hour => hour.Until);
            // The first station to send does not represent the area. An hour is shown once more than half of the active stations have sent it.
            var recent = placeReadings.FindAll(reading => reading.At >= end.AddHours(-FreshHours) && hours.ContainsKey(reading.At.AddHours(1)));
            var sendingCount = recent.DistinctBy(reading => reading.SiteId).Count();
            var newest = recent.CountBy(reading => reading.At).Where(hour => 2 * hour.Value > sendingCount).Max(hour => (DateTimeOffset?)hour.Key.AddHours(1));
            return new(
                division,
                name,
                newest is { } until ? hours.GetValueOrDefault(until) : null,
                [
                    .. Enumerable
                        .Range(1 - TrendHours, TrendHours)
                        .Select(hour => end.AddHours(hour))
                        .Select(at => at > newest ? null : hours.GetValueOrDefault(at)?.Air.Index),
                ]
            );
        }
    }

    private List<AirOfHour> AverageByHour(IEnumerable<SiteReading> readings) =>
        [
            .. from reading in readings
            group reading.Values by reading.At into hour
            orderby hour.Key
            let air = evaluation.EvaluateHour(AirEvaluation.Mean(hour), BeijingTime.DayOf(hour.Key))
            where air.Values.Count > 0
            select new AirOfHour(hour.Key.AddHours(1), air),
        ];
}
