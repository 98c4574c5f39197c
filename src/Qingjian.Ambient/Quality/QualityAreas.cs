using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Quality;

/// <summary>An area with its air stations and river sections.</summary>
/// <param name="Sites">The sites of every department.</param>
/// <param name="Counties">The counties that have a site which counts. For a county, the list holds only that county.</param>
internal sealed record QualityArea(
    string Code,
    string Name,
    IReadOnlyList<AmbientSite> Sites,
    IReadOnlyList<QualityArea> Counties,
    IReadOnlyList<DustPeriod> Dust,
    DateOnly Today
)
{
    /// <summary>The air stations that count for this area today.</summary>
    public IReadOnlyList<AmbientSite> Stations => StationsOn(Today);

    /// <summary>The water sections that count today, for this area or for one of its counties.</summary>
    public IReadOnlyList<AmbientSite> Sections => [.. Sites.Where(site => site.Kind is SiteKind.Water && site.Purposes.IsEvaluated(Today))];

    public IReadOnlyList<AmbientSite> StationsOn(DateOnly day) => [.. Sites.Where(site => site.Kind is SiteKind.Air && site.Purposes.CountsFor(Code, day))];

    /// <summary>Lists the sites that count for this area or one of its counties on some day of the period or, without a period, on any day.</summary>
    public IReadOnlyList<AmbientSite> ListEvaluatedSites(SiteKind kind, QualityPeriod? period = null) =>
        [.. Sites.Where(site => site.Kind == kind && (period is null ? site.Purposes.EverCounts : site.Purposes.IsEvaluated(period.From, period.End)))];

    /// <summary>The days on which a site counts for this area.</summary>
    public IEnumerable<DayMeans> DaysOf(AmbientSite site, ILookup<string, DayMeans> siteDays) =>
        siteDays[site.Id].Where(day => site.Purposes.CountsFor(Code, day.Day));

    /// <summary>The days on which a site counts for its county at least.</summary>
    public static ILookup<string, DayMeans> ListCountedDays(IEnumerable<AmbientSite> sites, ILookup<string, DayMeans> siteDays) =>
        (from site in sites from day in siteDays[site.Id] where site.Purposes.IsEvaluated(day.Day) select (site.Id, day)).ToLookup(
            each => each.Id,
            each => each.day
        );

    /// <summary>The same area with nothing deducted for sand and dust.</summary>
    public QualityArea WithoutDustDeduction() => this with { Dust = [], Counties = [.. Counties.Select(county => county.WithoutDustDeduction())] };
}

/// <summary>Determines which area a request refers to.</summary>
internal sealed class QualityAreas(ISites sites, IDivisions divisions, CallerContext caller, AmbientDb db)
{
    /// <summary>The caller's own area. For the system user, the smallest city or province that contains all sites.</summary>
    public async Task<QualityArea> LoadCallerArea(CancellationToken ct)
    {
        var all = await LoadSites(ct);
        var prefix = caller.Current.Division;
        if (prefix.Length == 0 && all.Count > 0)
            for (prefix = all[0].Division[..4]; !all.TrueForAll(site => site.Division.StartsWith(prefix, StringComparison.Ordinal)); )
                prefix = prefix[..^2];
        return BuildArea(prefix.PadRight(6, '0'), all, await LoadDustPeriods(ct));
    }

    /// <summary>Resolves the requested area, limited to the caller's own. An area outside the caller's is refused, because its hidden sites would look like
    /// missing data.</summary>
    public async Task<Outcome<QualityArea>> ResolveArea(string? asked, CancellationToken ct)
    {
        var (prefix, callerPrefix) = (DivisionScope.Prefix(asked ?? ""), caller.Current.Division);
        if (callerPrefix.StartsWith(prefix, StringComparison.Ordinal))
            return await LoadCallerArea(ct);
        return prefix.StartsWith(callerPrefix, StringComparison.Ordinal) && divisions.Find(asked!) is not null
            ? BuildArea(asked!, (await LoadSites(ct)).FindAll(site => site.Division.StartsWith(prefix, StringComparison.Ordinal)), await LoadDustPeriods(ct))
            : Refusal.OfField("quality-area", "division", "所选地区不在本岗位的管辖范围内，请改选本辖区。");
    }

    public string NameOf(string code) => divisions.Find(code)?.Name ?? "全部地区";

    private async Task<List<AmbientSite>> LoadSites(CancellationToken ct) =>
        [.. (await sites.All(ct)).Where(site => site.Kind is SiteKind.Air or SiteKind.Water)];

    // A city's dust periods also apply to its counties, which cannot see the city's rows.
    private Task<List<DustPeriod>> LoadDustPeriods(CancellationToken ct) =>
        db.Set<DustPeriod>()
            .IgnoreQueryFilters()
            .AsNoTracking()
            .Where(each => each.State == DustPeriodState.Deducted)
            .OrderBy(each => each.FirstDay)
            .ToListAsync(ct);

    private QualityArea BuildArea(string code, List<AmbientSite> areaSites, List<DustPeriod> dust) =>
        new(
            code,
            NameOf(code),
            areaSites,
            [
                .. areaSites
                    .Where(site => site.Purposes.EverCounts)
                    .GroupBy(site => site.Division[..6])
                    .Where(county => !county.Key.EndsWith("00", StringComparison.Ordinal))
                    .OrderBy(county => county.Key, StringComparer.Ordinal)
                    .Select(county => new QualityArea(county.Key, NameOf(county.Key), [.. county], [], dust, db.Today)),
            ],
            dust,
            db.Today
        );
}
