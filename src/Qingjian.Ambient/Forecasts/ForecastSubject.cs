using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Forecasts;

/// <summary>What is forecast: a site, or the air of an area as the mean of its stations.</summary>
internal sealed record ForecastSubject(string Id, string Name, string Division, SiteKind Kind, ForecastScale Scale, bool Lake, IReadOnlyList<string> SiteIds)
{
    private const string Department = "生态环境";

    /// <param name="scope">Leading digits of the caller's area: of a wider one he would not see all stations.</param>
    public static List<ForecastSubject> All(IEnumerable<AmbientSite> known, IDivisions divisions, string scope)
    {
        var sites = known.Where(site => site is { Closed: false, Department: Department, Kind: SiteKind.Air or SiteKind.Water }).ToList();
        var areas =
            from site in sites
            where site.Kind == SiteKind.Air
            from area in divisions.Upward(site.Division)
            where DivisionScope.Prefix(area.Code).StartsWith(scope, StringComparison.Ordinal)
            where PurposeHistory.Serves(site.Purpose, area.Code)
            group site by area into stations
            let scale = ScaleOf(stations.Key)
            // The stations of one city say nothing of its province.
            where
                scale is not null && (scale != ForecastScale.Province || stations.DistinctBy(site => site.Division[..4]).Skip(1).Any() || IsCity(stations.Key))
            select new ForecastSubject(
                stations.Key.Code,
                stations.Key.Name,
                stations.Key.Code,
                SiteKind.Air,
                scale.Value,
                false,
                [.. stations.Select(site => site.Id)]
            );
        return [.. sites.Select(site => new ForecastSubject(site.Id, site.Name, site.Division, site.Kind, ForecastScale.Site, site.Lake, [site.Id])), .. areas];
    }

    private static bool IsCity(Division province) => province.Name.EndsWith('市');

    private static ForecastScale? ScaleOf(Division area) =>
        area.Level switch
        {
            "county" => ForecastScale.County,
            "city" => ForecastScale.City,
            "province" => ForecastScale.Province,
            _ => null,
        };
}
