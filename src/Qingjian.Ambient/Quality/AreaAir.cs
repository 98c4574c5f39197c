using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Quality;

/// <summary>The data on which an area's air quality for a period is based.</summary>
/// <param name="Stations">The names of the stations with data. A station that counted for only part of the period is shown with its number of days.</param>
/// <param name="WaitingHours">Suspect hours that are left out until somebody decides on them, added up over the stations.</param>
/// <param name="DustDays">Days with a deduction for sand and dust.</param>
internal sealed record AirBasis(IReadOnlyList<string> Stations, int WaitingHours, int DustDays);

/// <summary>The only place that turns station days into area days. It applies the stations' purposes, leaves out suspect hours, and marks sand and
/// dust.</summary>
internal sealed class AreaAir(QualityLaw law)
{
    public List<DayMeans> ListAreaDays(QualityArea area, ILookup<string, DayMeans> siteDays) =>
        [
            .. from each in ListCountedDays(area, siteDays)
            group (Values: each.Day.ValuesWithoutSuspects(), Dusty: IsDusty(area, each.Site, each.Day)) by each.Day.Day into same
            orderby same.Key
            select new DayMeans(same.Key, AirEvaluation.Mean(same.Select(one => one.Values)))
            {
                AfterDust = same.Any(one => one.Dusty)
                    ? AirEvaluation.Mean(same.Select(one => one.Dusty ? DeductDustFactors(one.Values, same.Key) : one.Values))
                    : null,
            },
        ];

    public static AirBasis BuildBasis(QualityArea area, QualityPeriod period, ILookup<string, DayMeans> siteDays)
    {
        var days = ListCountedDays(area, siteDays).Where(each => period.Contains(each.Day.Day)).ToList();
        var names =
            from site in days.Select(each => each.Site).DistinctBy(site => site.Id)
            let countedDays = Enumerable.Range(0, period.Elapsed).Count(later => site.Purposes.CountsFor(area.Code, period.From.AddDays(later)))
            select countedDays < period.Elapsed ? $"{site.Name}（计入{countedDays}天）" : site.Name;
        return new(
            [.. names],
            days.Sum(each => SuspectHours.Count(each.Day.Suspects)),
            days.Where(each => IsDusty(area, each.Site, each.Day)).DistinctBy(each => each.Day.Day).Count()
        );
    }

    private static IEnumerable<(AmbientSite Site, DayMeans Day)> ListCountedDays(QualityArea area, ILookup<string, DayMeans> siteDays) =>
        from site in area.ListEvaluatedSites(SiteKind.Air)
        from day in area.DaysOf(site, siteDays)
        select (site, day);

    private static bool IsDusty(QualityArea area, AmbientSite site, DayMeans day) => area.Dust.Any(period => period.Covers(site.Division, day.Day));

    private Dictionary<string, decimal> DeductDustFactors(Dictionary<string, decimal> values, DateOnly day) =>
        values.ExceptBy(law.Dust(day).Body.Codes, pair => pair.Key).ToDictionary();
}
