using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Quality;

namespace Qingjian.Ambient.Ranking;

/// <summary>目标跟踪 of an area, its counties and its sections.</summary>
internal sealed class TrackTargets(
    AmbientDb db,
    QualityAreas areas,
    SiteDays days,
    AreaAir areaAir,
    AirTracking air,
    WaterTracking water,
    WaterEvaluation classes
)
{
    /// <param name="FromAbove">Whether a higher level set the target, so that the caller may not change it.</param>
    internal sealed record OfAir(string Division, string Name, long Version, bool FromAbove, TargetTrack FineParticles, TargetTrack GoodDays);

    internal sealed record OfWater(string SiteId, string Division, string County, string Name, long Version, bool FromAbove, TargetTrack Level);

    internal sealed record Answer(int Year, DateOnly Until, IReadOnlyList<OfAir> Air, IReadOnlyList<OfWater> Water, IReadOnlyList<QualityGrade> Grades);

    public async Task<Outcome<Answer>> Read(string? division, int? year, CancellationToken ct) =>
        QualityPeriod.ReadYear(year, db.Now).Try(out var period, out var why) && (await areas.ResolveArea(division, ct)).Try(out var area, out why)
            ? await Track(area, period, await LoadTwoYears(area, period, ct), ct)
            : why;

    /// <summary>Loads the days of the sites that count, from the beginning of the previous year.</summary>
    public async Task<ILookup<string, DayMeans>> LoadTwoYears(QualityArea area, QualityPeriod period, CancellationToken ct) =>
        QualityArea.ListCountedDays(
            area.Sites,
            await days.LoadDays(area.Sites.Where(site => site.Purposes.EverCounts), new(period.From.Year - 1, 1, 1), period.To, ct)
        );

    public async Task<Answer> Track(QualityArea area, QualityPeriod year, ILookup<string, DayMeans> siteDays, CancellationToken ct)
    {
        var yearNumber = year.From.Year;
        var targets = await db.Set<QualityTarget>().AsNoTracking().Where(row => row.Year == yearNumber).ToDictionaryAsync(row => row.Subject, ct);
        var airRows =
            from each in area.Counties.Prepend(area).DistinctBy(one => one.Code)
            where each.ListEvaluatedSites(SiteKind.Air, year).Count > 0
            let target = targets.GetValueOrDefault(each.Code)
            let tracks = air.TrackYear(target, year, areaAir.ListAreaDays(each, siteDays))
            select new OfAir(each.Code, each.Name, target?.Version ?? 0, IsSetFromAbove(target), tracks.Particles, tracks.GoodDays);
        var waterRows =
            from section in area.ListEvaluatedSites(SiteKind.Water, year)
            let target = targets.GetValueOrDefault(section.Id)
            where !section.Closed || target is not null
            let county = section.Division[..6]
            let track = water.TrackYear(target?.WaterLevel, section, year, [.. siteDays[section.Id]])
            select new OfWater(section.Id, county, areas.NameOf(county), section.Name, target?.Version ?? 0, IsSetFromAbove(target), track);
        return new(yearNumber, year.To, [.. airRows], [.. waterRows], classes.Grades(year.LawDay));
    }

    private bool IsSetFromAbove(QualityTarget? target) => target?.SetFrom.StartsWith(db.Caller.Division, StringComparison.Ordinal) is false;
}
