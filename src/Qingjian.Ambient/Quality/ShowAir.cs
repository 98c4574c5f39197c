using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Quality;

/// <summary>空气质量 of an area or of one station: now, by the hour, and a year with its days and months.</summary>
internal sealed class ShowAir(QualityAreas areas, AirHours hours, SiteDays days, AreaAir areaAir, AirEvaluation evaluation, QualityLaw law, TimeProvider clock)
{
    /// <param name="SiteId">Selects one station instead of the area.</param>
    /// <param name="KeepDust">If true, nothing is deducted for sand and dust.</param>
    internal sealed record Where(string? Division = null, string? SiteId = null, bool KeepDust = false);

    internal sealed record Now(
        AirHours.CurrentAir Air,
        IReadOnlyList<SiteFactor> Factors,
        IReadOnlyList<QualityGrade> Grades,
        IReadOnlyList<HealthAdvice> Advice
    );

    /// <summary>A range of days that is judged by one version of the standards.</summary>
    /// <param name="DayLimits">By code.</param>
    internal sealed record Version(DateOnly From, DateOnly To, string Index, string Standard, IReadOnlyDictionary<string, decimal> DayLimits);

    /// <param name="Basis">Null for a single station, whose values are shown as measured.</param>
    internal sealed record Year(
        string Name,
        DateOnly Until,
        AirSummary Whole,
        IReadOnlyList<AirSummary> Months,
        IReadOnlyList<AirOfDay> Days,
        IReadOnlyList<Version> Versions,
        IReadOnlyList<SiteFactor> Factors,
        IReadOnlyList<QualityGrade> Grades,
        AirBasis? Basis
    );

    private sealed record Chosen(string Name, IReadOnlyList<AmbientSite> Stations, QualityArea? Area = null);

    public static void Map(RouteGroupBuilder air)
    {
        air.MapGet("/now", async (string? division, ShowAir show, CancellationToken ct) => (await show.ReadCurrent(division, ct)))
            .Requires(Permission.ReadReports)
            .WithSummary("当前空气质量");
        air.MapGet("/hours", ([AsParameters] Where where, DateOnly day, ShowAir show, CancellationToken ct) => show.ReadDay(where, day, ct))
            .Requires(Permission.ReadReports)
            .WithSummary("各空气站点的小时空气质量");
        air.MapGet("/year", async ([AsParameters] Where where, int? year, ShowAir show, CancellationToken ct) => (await show.ReadYear(where, year, ct)))
            .Requires(Permission.ReadReports)
            .WithSummary("一年的空气质量");
        air.MapGet("/year/export", Export).Requires(Permission.ReadReports);
    }

    private async Task<Outcome<Now>> ReadCurrent(string? division, CancellationToken ct)
    {
        if (!(await areas.ResolveArea(division, ct)).Try(out var area, out var why))
            return why;
        var today = BeijingTime.DayOf(clock.GetUtcNow());
        return new Now(await hours.LoadCurrent(area, ct), evaluation.Factors(today), evaluation.Grades(today), law.Rules(today).Body.Advice);
    }

    private async Task<Outcome<IReadOnlyList<AirOfHour>>> ReadDay(Where where, DateOnly day, CancellationToken ct) =>
        QualityPeriod.ReadYear(day.Year, clock.GetUtcNow()).Try(out _, out var why) && (await SelectStations(where, ct)).Try(out var selection, out why)
            ? await hours.LoadHours(selection.Area?.StationsOn(day) ?? selection.Stations, BeijingTime.StartOf(day), BeijingTime.StartOf(day.AddDays(1)), ct)
            : why;

    private async Task<Outcome<Year>> ReadYear(Where where, int? year, CancellationToken ct)
    {
        if (
            !QualityPeriod.ReadYear(year, clock.GetUtcNow()).Try(out var period, out var why)
            || !(await SelectStations(where, ct)).Try(out var selection, out why)
        )
            return why;
        var siteDays = await days.LoadDays(selection.Stations, period.From, period.To, ct);
        var judged = evaluation.EvaluateDays(selection.Area is null ? siteDays[selection.Stations[0].Id] : areaAir.ListAreaDays(selection.Area, siteDays));
        var factors = evaluation.Factors(period.LawDay);
        var versions =
            from day in judged
            group day.Day by (Index: day.Air.Standard, Limits: law.Limits(day.Day)) into same
            select new Version(
                same.First(),
                same.Last(),
                same.Key.Index,
                same.Key.Limits.Document,
                factors.ToDictionary(factor => factor.Code, factor => same.Key.Limits.Body.DayLimit(factor.Code))
            );
        return new Year(
            selection.Name,
            period.To,
            evaluation.Summarise(period, judged),
            [.. period.Months.Where(month => month.Elapsed > 0).Select(month => evaluation.Summarise(month, judged))],
            judged,
            [.. versions],
            factors,
            evaluation.Grades(period.LawDay),
            selection.Area is null ? null : AreaAir.BuildBasis(selection.Area, period, siteDays)
        );
    }

    private static async Task<Outcome<FileStreamHttpResult>> Export(
        [AsParameters] Where where,
        int? year,
        [AsParameters] SheetRequest sheet,
        ShowAir show,
        CancellationToken ct
    )
    {
        if (!(await show.ReadYear(where, year, ct)).Try(out var found, out var why))
            return why;
        SheetColumns<AirOfDay> columns = new()
        {
            ["day"] = new("日期", row => row.Day, 12),
            ["index"] = new("AQI", row => row.Air.Index, 8),
            ["grade"] = new("级别", row => row.Air.Grade?.Name, 10),
            ["primary"] = new("首要污染物", row => string.Join('、', row.Air.Primary), 16),
        };
        foreach (var factor in found.Factors)
            columns[factor.Code] = new($"{factor.Name}（{factor.Unit}）", row => row.Air.Values.TryGetValue(factor.Code, out var value) ? value : null, 18);
        columns["standard"] = new("依据", row => row.Air.Standard, 14);
        var title = $"{found.Name}{found.Whole.Name}空气质量日报";
        return await sheet.Answer(title, "臭氧为日最大8小时平均", columns, found.Days, new AuditRecord("air.export", "list", "air", $"导出{title}"), ct);
    }

    private async Task<Outcome<Chosen>> SelectStations(Where where, CancellationToken ct)
    {
        var isOneStation = !string.IsNullOrEmpty(where.SiteId);
        if (!(await areas.ResolveArea(isOneStation ? null : where.Division, ct)).Try(out var area, out var why))
            return why;
        if (!isOneStation)
            return new Chosen(area.Name, area.ListEvaluatedSites(SiteKind.Air), where.KeepDust ? area.WithoutDustDeduction() : area);
        return area.Sites.FirstOrDefault(site => site.Id == where.SiteId && site.Kind is SiteKind.Air) is { } station
            ? new Chosen(station.Name, [station])
            : Refusal.OfField("air-station", "siteId", "本辖区没有该空气站，请重新选择。");
    }
}
