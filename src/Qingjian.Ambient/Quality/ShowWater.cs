using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Quality;

/// <summary>地表水 of an area: now, month by month, and the days of one section.</summary>
internal sealed class ShowWater(
    QualityAreas areas,
    ISites sites,
    RiverSections rivers,
    SiteDays days,
    WaterEvaluation evaluation,
    RiverEvaluation riverEvaluation,
    TimeProvider clock
)
{
    /// <param name="Department">Set only if the section belongs to a department other than the bureau's.</param>
    internal sealed record MappedSection(string Id, double Longitude, double Latitude, string? Department, SectionNow Now);

    /// <param name="Month">Name of the last month that has ended.</param>
    internal sealed record Now(string Division, string Month, IReadOnlyList<MappedSection> Sections, IReadOnlyList<QualityGrade> Grades);

    /// <param name="Months">One entry for each month that has begun.</param>
    /// <param name="Year">Null with too few months.</param>
    internal sealed record Line(string Id, string Name, string River, string? Department, IReadOnlyList<WaterVerdict?> Months, WaterVerdict? Year)
    {
        /// <summary>The section's purpose on the last day that is shown.</summary>
        public SitePurpose? Purpose { get; init; }
    }

    /// <summary>The share of good water among the sections that count and have a class.</summary>
    internal sealed record Share(string Period, bool Ended, int Sections, int Good, decimal? GoodPercent);

    /// <param name="NeededMonths">The number of months needed to give a class for the year so far.</param>
    internal sealed record Year(IReadOnlyList<Line> Sections, IReadOnlyList<Share> Months, Share Whole, int NeededMonths, IReadOnlyList<River> Rivers);

    /// <summary>The state of a whole river, from those of its sections that count.</summary>
    internal sealed record River(string Name, IReadOnlyList<RiverVerdict?> Months, RiverVerdict? Year);

    internal sealed record Month(
        string Name,
        string PeriodName,
        WaterVerdict? Whole,
        IReadOnlyList<WaterOfDay> Days,
        IReadOnlyList<SiteFactor> Factors,
        IReadOnlyList<QualityGrade> Grades
    );

    public static void Map(RouteGroupBuilder water)
    {
        water
            .MapGet("/now", (string? division, ShowWater show, CancellationToken ct) => show.ReadCurrent(division, ct))
            .Requires(Permission.ReadReports)
            .WithSummary("当前地表水水质");
        water
            .MapGet("/year", (string? division, int? year, ShowWater show, CancellationToken ct) => show.ReadYear(division, year, ct))
            .Requires(Permission.ReadReports)
            .WithSummary("一年的地表水水质");
        water.MapGet("/year/export", ExportWater.Handle).Requires(Permission.ReadReports);
        water
            .MapGet("/sections/{id}", (string id, string? period, ShowWater show, CancellationToken ct) => show.ReadSection(id, period, ct))
            .Requires(Permission.ReadReports)
            .WithSummary("一个断面的月度水质");
    }

    private async Task<Outcome<Now>> ReadCurrent(string? division, CancellationToken ct)
    {
        if (!(await areas.ResolveArea(division, ct)).Try(out var area, out var why))
            return why;
        var placed =
            from each in await rivers.LoadCurrent(area.Sites, ct)
            select new MappedSection(each.Site.Id, each.Site.Longitude, each.Site.Latitude, OtherDepartmentOf(each.Site), each.Now);
        return new Now(area.Code, rivers.LastMonth.Name, [.. placed], evaluation.Grades(rivers.Today));
    }

    private async Task<Outcome<Year>> ReadYear(string? division, int? year, CancellationToken ct)
    {
        if (
            !QualityPeriod.ReadYear(year, clock.GetUtcNow()).Try(out var period, out var why)
            || !(await areas.ResolveArea(division, ct)).Try(out var area, out why)
        )
            return why;
        return await BuildYear(area, period, ct);
    }

    public async Task<Year> BuildYear(QualityArea area, QualityPeriod period, CancellationToken ct)
    {
        var sections = await rivers.ListInRiverOrder(area.Sites, ct);
        var siteDays = await days.LoadDays(sections.Select(each => each.Site), period.From, period.To, ct);
        var months = period.Months.Where(month => month.Elapsed > 0).ToList();
        var lines = sections
            .Where(each => !each.Site.Closed || siteDays.Contains(each.Site.Id))
            .Select(each => new Line(
                each.Site.Id,
                each.Site.Name,
                each.River,
                OtherDepartmentOf(each.Site),
                months.ConvertAll(month => evaluation.EvaluatePeriod(each.Site, month, siteDays[each.Site.Id])),
                evaluation.EvaluateIfSufficient(each.Site, period, siteDays[each.Site.Id])
            )
            {
                Purpose = each.Site.Purposes.PurposeOn(period.LawDay),
            })
            .ToList();
        return new(
            lines,
            [.. months.Select(month => CalculateShare(month, site => evaluation.EvaluatePeriod(site, month, area.DaysOf(site, siteDays))))],
            CalculateShare(period, site => evaluation.EvaluateIfSufficient(site, period, area.DaysOf(site, siteDays))),
            evaluation.CountNeededMonths(period),
            [
                .. from line in lines
                join each in sections on line.Id equals each.Site.Id
                where each.Site.Purposes.IsEvaluated(period.From, period.End) && RiverEvaluation.IsRiverSection(each.Site, each.River)
                let counted = QualityArea.ListCountedDays([each.Site], siteDays)[line.Id]
                group (each.Site, Days: counted) by line.River into river
                select new River(
                    river.Key,
                    [
                        .. months.Select(month =>
                            riverEvaluation.Evaluate(river.Select(one => evaluation.EvaluatePeriod(one.Site, month, one.Days)), month.LawDay)
                        ),
                    ],
                    riverEvaluation.Evaluate(river.Select(one => evaluation.EvaluateIfSufficient(one.Site, period, one.Days)), period.LawDay)
                ),
            ]
        );

        Share CalculateShare(QualityPeriod span, Func<AmbientSite, WaterVerdict?> water)
        {
            var judged = area.ListEvaluatedSites(SiteKind.Water).Select(water).OfType<WaterVerdict>().ToList();
            var good = judged.Count(each => each.Good);
            return new(span.Key, span.Ended, judged.Count, good, judged.Count == 0 ? null : Math.Round(100m * good / judged.Count, 1));
        }
    }

    private async Task<Outcome<Month>> ReadSection(string id, string? key, CancellationToken ct)
    {
        if (await sites.Find(id, ct) is not { Kind: SiteKind.Water } section)
            return Refusal.NotFound;
        if (!QualityPeriod.Read(key, clock.GetUtcNow()).Try(out var period, out var why))
            return why;
        var siteDays = (await days.LoadDays([section], period.From, period.End, ct))[id];
        var judged = rivers.JudgeDays(section, siteDays).ToList();
        var measured = evaluation
            .Factors(period.LawDay)
            .IntersectBy(judged.SelectMany(day => day.Water.Parts).Select(part => part.Code), factor => factor.Code);
        return new Month(
            section.Name,
            period.Name,
            evaluation.EvaluatePeriod(section, period, siteDays),
            judged,
            [.. measured],
            evaluation.Grades(period.LawDay)
        );
    }

    private static string? OtherDepartmentOf(AmbientSite site) => site.Purpose is not null ? null : site.Department;
}
