using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Quality;
using Qingjian.Ambient.Sites;

namespace Qingjian.Ambient.Release;

/// <summary>Finds the sites that measure the same place, and compares their means.</summary>
internal sealed class ComparePlaces(ISites sites, SiteDays siteDays, SiteLaw law, ToleranceLaw tolerances)
{
    /// <summary>Lists the figures that several departments measure, with the differences first.</summary>
    public async Task<List<PlaceFigures>> ListShared(string? division, DaySpan days, CancellationToken ct) =>
        (await Compare(division, days, minSites: 2, ct)).FindAll(each => each.Allowed is not null);

    /// <summary>Lists all figures, including those that only one department measures.</summary>
    public Task<List<PlaceFigures>> ListAll(string? division, DaySpan days, CancellationToken ct) => Compare(division, days, minSites: 1, ct);

    private async Task<List<PlaceFigures>> Compare(string? division, DaySpan days, int minSites, CancellationToken ct)
    {
        var (area, table) = (DivisionScope.Prefix(division ?? ""), tolerances.On(days.From).Body);
        var comparisons = new List<PlaceFigures>();
        foreach (var ofKind in (await sites.All(ct)).Where(site => site.Division.StartsWith(area, StringComparison.Ordinal)).GroupBy(site => site.Kind))
        {
            var (network, tolerance) = (law.GetNetwork(ofKind.Key), table.Sites.FirstOrDefault(each => each.Element == ofKind.Key));
            foreach (var place in GroupByPlace(ofKind, tolerance?.NearbyMetres).Where(place => place.Count >= minSites))
            {
                var ids = place.ConvertAll(site => site.Id);
                var hours = (await LoadUnsuspectedHours(place, days, ct)).ToLookup(reading => reading.SiteId);
                var samples = (await sites.Readings(ids, SitePeriod.Sample, days.Since, days.Until, ct)).ToLookup(reading => reading.SiteId);
                foreach (var factor in network.Factors)
                {
                    var figures = place
                        .Select(site =>
                            FigureOf(site, place[0], factor, SitePeriod.Hour, hours) ?? FigureOf(site, place[0], factor, SitePeriod.Sample, samples)
                        )
                        .OfType<PlaceFigures.Figure>()
                        .ToList();
                    if (figures.Count == 0)
                        continue;
                    var means = figures.ConvertAll(figure => figure.Mean);
                    var allowed =
                        figures.DistinctBy(figure => figure.Department).Count() > 1 ? tolerance?.CalculateAllowedSpread(factor, means.Average()) : null;
                    comparisons.Add(
                        new($"{place[0].Id}/{factor.Code}", place[0].Name, ofKind.Key, factor.Name, factor.Unit, figures, means.Max() - means.Min(), allowed)
                    );
                }
            }
        }
        return [.. comparisons.OrderByDescending(each => each.Differs()).ThenByDescending(each => each.Allowed is not null)];
    }

    // Hours pending review are left out here, as they are in the rankings.
    private async Task<IEnumerable<SiteReading>> LoadUnsuspectedHours(List<AmbientSite> place, DaySpan days, CancellationToken ct)
    {
        var hours = await sites.Readings(place.ConvertAll(site => site.Id), SitePeriod.Hour, days.Since, days.Until, ct);
        if (place[0].Kind != SiteKind.Air)
            return hours;
        var pendingValues = (
            from site in await siteDays.LoadDays(place, days.From, days.To, ct)
            from day in site
            from suspect in day.Suspects
            from hour in suspect.Hours
            select (site.Key, BeijingTime.StartOf(day.Day).AddHours(hour), suspect.Code)
        ).ToHashSet();
        return hours.Select(hour =>
            hour with
            {
                Values = hour.Values.Where(value => !pendingValues.Contains((hour.SiteId, hour.At, value.Key))).ToDictionary(),
            }
        );
    }

    // A site joins the nearest place whose first site belongs to another department. The bureau's sites start their places first, with sites in use before the
    // closed sites they replaced.
    private static List<List<AmbientSite>> GroupByPlace(IEnumerable<AmbientSite> ofKind, int? maxMetres)
    {
        var places = new List<List<AmbientSite>>();
        foreach (var site in ofKind.OrderBy(each => each.Department != Site.OwnDepartment).ThenBy(each => each.Closed))
            if (
                places
                    .Where(place => place[0].Department != site.Department && MetresBetween(place[0], site) <= maxMetres)
                    .MinBy(place => (place[0].Closed, MetresBetween(place[0], site))) is
                { } nearestPlace
            )
                nearestPlace.Add(site);
            else
                places.Add([site]);
        return places;
    }

    private static PlaceFigures.Figure? FigureOf(
        AmbientSite site,
        AmbientSite first,
        FactorRule factor,
        SitePeriod period,
        ILookup<string, SiteReading> readings
    )
    {
        var siteReadings = readings[site.Id].Where(reading => reading.Values.ContainsKey(factor.Code)).ToList();
        return factor.MeanOf(siteReadings.ConvertAll(reading => reading.Values[factor.Code])) is { } mean
            ? new(
                site.Id,
                site.Name,
                site.Department,
                site.Method,
                period,
                siteReadings.Count,
                siteReadings[0].At,
                siteReadings[^1].At,
                MetresBetween(first, site),
                mean
            )
            : null;
    }

    private static int MetresBetween(AmbientSite one, AmbientSite other) =>
        (int)Math.Round(new Coordinates(one.Longitude, one.Latitude).MetresTo(new(other.Longitude, other.Latitude)));
}
