using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Quality;

/// <summary>The current state of a section.</summary>
/// <param name="River">The name of its water body.</param>
/// <param name="Latest">Its most recent day, including today; null if no values have arrived recently.</param>
/// <param name="Month">The last month that has ended.</param>
internal sealed record SectionNow(string Name, string Division, string County, SiteLevel Level, string River, WaterOfDay? Latest, WaterVerdict? Month)
{
    /// <summary>The verdict for the section's whole river in that month, as far as the river lies in the area.</summary>
    public RiverVerdict? RiverMonth { get; init; }
}

/// <summary>Sections along their rivers, from upstream down.</summary>
internal sealed class RiverSections(
    IRivers rivers,
    QualityAreas areas,
    SiteDays days,
    WaterEvaluation evaluation,
    RiverEvaluation riverEvaluation,
    TimeProvider clock
)
{
    public DateOnly Today => BeijingTime.DayOf(clock.GetUtcNow());
    public QualityPeriod LastMonth => QualityPeriod.Month(Today.AddMonths(-1), Today);

    /// <summary>The river with most sections first.</summary>
    public async Task<IReadOnlyList<(AmbientSite Site, string River)>> ListInRiverOrder(IEnumerable<AmbientSite> sites, CancellationToken ct)
    {
        var sections = sites.Where(site => site.Kind is SiteKind.Water).ToList();
        if (sections.Count == 0)
            return [];
        var places = await rivers.LocateOnRivers(sections.ToDictionary(site => site.Id, site => new Coordinates(site.Longitude, site.Latitude)), ct);
        return
        [
            .. sections
                .GroupBy(site => places.GetValueOrDefault(site.Id)?.Water is { Length: > 0 } water ? water : RiverEvaluation.OtherWaters)
                .OrderBy(river => river.Key == RiverEvaluation.OtherWaters)
                .ThenByDescending(river => river.Count())
                .SelectMany(river => river.OrderByDescending(site => places.GetValueOrDefault(site.Id)?.MetresToEnd).Select(site => (site, river.Key))),
        ];
    }

    /// <summary>Loads the current state of the open sections. A section that is sampled by hand once a month also has a latest day.</summary>
    public async Task<IReadOnlyList<(AmbientSite Site, SectionNow Now)>> LoadCurrent(IEnumerable<AmbientSite> sites, CancellationToken ct)
    {
        var sections = await ListInRiverOrder(sites, ct);
        var siteDays = await days.LoadDays(sections.Select(each => each.Site), LastMonth.From, Today, ct);
        var verdictByRiver = sections
            .Where(each => each.Site.Purposes.IsEvaluated(LastMonth.From, LastMonth.End) && RiverEvaluation.IsRiverSection(each.Site, each.River))
            .GroupBy(
                each => each.River,
                each => evaluation.EvaluatePeriod(each.Site, LastMonth, QualityArea.ListCountedDays([each.Site], siteDays)[each.Site.Id])
            )
            .ToDictionary(river => river.Key, river => riverEvaluation.Evaluate(river, LastMonth.LawDay));
        return
        [
            .. sections
                .Where(each => !each.Site.Closed)
                .Select(each => (each.Site, ToSectionNow(each.Site, each.River) with { RiverMonth = verdictByRiver.GetValueOrDefault(each.River) })),
        ];

        SectionNow ToSectionNow(AmbientSite site, string river) =>
            new(
                site.Name,
                site.Division,
                areas.NameOf(site.Division[..6]),
                site.Level,
                river,
                JudgeDays(site, siteDays[site.Id].Reverse()).FirstOrDefault(),
                evaluation.EvaluatePeriod(site, LastMonth, siteDays[site.Id])
            );
    }

    /// <summary>Judges each day and returns the days that have a class.</summary>
    public IEnumerable<WaterOfDay> JudgeDays(AmbientSite section, IEnumerable<DayMeans> means) =>
        from day in means
        let water = evaluation.EvaluateDay(section, day)
        where water is not null
        select new WaterOfDay(day.Day, water);
}
