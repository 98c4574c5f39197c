using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Sites;
using Qingjian.Ambient.Standards;

namespace Qingjian.Ambient.Quality;

/// <summary>站点可疑数据: lists the suspect matters, and reads one matter.</summary>
internal static class ShowSuspects
{
    /// <param name="Hours">The hours pending review. If there are none, the days and factors are those of the last decision.</param>
    internal sealed record Row(
        string Id,
        string SiteId,
        string Name,
        string Division,
        string County,
        SuspectCause Cause,
        SuspectState State,
        string Factors,
        int Hours,
        DateOnly FirstDay,
        DateOnly LastDay,
        DateTimeOffset? DecidedAt
    );

    internal sealed record Filter(string? SiteId = null);

    internal sealed record OfDay(DateOnly Day, IReadOnlyList<SuspectHours> Suspects);

    /// <param name="Rule">Why such hours are suspect, Chinese.</param>
    /// <param name="Blocked">Why the caller's level may not decide.</param>
    /// <param name="SeenAt">To be sent with the decision.</param>
    internal sealed record View(
        Row Matter,
        string Rule,
        IReadOnlyList<SiteFactor> Factors,
        IReadOnlyList<OfDay> Days,
        IReadOnlyList<Decision> Decisions,
        string? Blocked,
        DateTimeOffset SeenAt
    );

    internal sealed record Decision(
        string Id,
        bool Valid,
        DateOnly FirstDay,
        DateOnly LastDay,
        int Hours,
        string Factors,
        string Reason,
        string ByName,
        DateTimeOffset At,
        string? Undone
    )
    {
        public static Decision Of(SuspectDecision row) =>
            new(row.Id, row.Valid, row.FirstDay, row.LastDay, row.Hours, row.Factors, row.Reason, row.ByName, row.At, row.Undone);
    }

    public static readonly ListDefinition<Row, Row> Definition = new(
        "站点可疑数据",
        Permission.ReadReports,
        ("site-suspects.export", "list", "site-suspects"),
        ListRows
    )
    {
        Topic = Site.Topic,
        SearchTexts = [row => row.Name],
        Tabs = new()
        {
            { "waiting", "待核实", row => row.State == SuspectState.Waiting },
            { "uncounted", "不影响排名", row => row.State == SuspectState.Uncounted },
            { "decided", "已核实", row => row.State == SuspectState.Decided },
        },
        Sort = "-hours",
        ["name"] = new("站点", 22),
        ["cause"] = new("疑点", 22),
        ["state"] = new("状态"),
        ["county"] = new("区县", 12),
        ["factors"] = new("因子", 22),
        ["hours"] = new("待核实小时", 14),
        ["firstDay"] = new("开始日期"),
        ["lastDay"] = new("结束日期"),
        ["decidedAt"] = new("上次核实") { EmptyText = "暂无" },
    };

    public static async Task<Outcome<View>> ReadMatter(
        string id,
        SuspectMatters matters,
        QualityAreas areas,
        AirEvaluation air,
        StationReviewLaw law,
        AmbientDb db,
        CancellationToken ct
    )
    {
        var now = db.Now;
        if (await matters.Find(id, ct) is not { } matter)
            return Refusal.NotFound;
        var row = ToRow(matter, matters, areas);
        var factors = air.Factors(db.Today).IntersectBy(row.Factors.Split('、'), factor => factor.Name).ToList();
        List<OfDay> days = [.. matter.Days.Select(day => new OfDay(day.Day, day.Suspects))];
        return new View(
            row,
            DescribeRule(matter.Cause, law.On(row.LastDay), factors),
            factors,
            days,
            [.. matter.Decisions.Select(Decision.Of)],
            matter.Site.CheckMayManage(db.Caller)?.Message,
            now
        );
    }

    private static async Task<List<Row>> ListRows(SuspectMatters matters, QualityAreas areas, Filter filter, CancellationToken ct) =>
        (await matters.ListMatters(filter.SiteId, ct)).ConvertAll(matter => ToRow(matter, matters, areas));

    private static Row ToRow(SuspectMatter matter, SuspectMatters matters, QualityAreas areas)
    {
        var (site, days, decisions) = (matter.Site, matter.Days, matter.Decisions);
        var (factors, first, last) =
            days.Count > 0
                ? (matters.FormatFactorNames(matter.Codes), days[0].Day, days[^1].Day)
                : (decisions[0].Factors, decisions[0].FirstDay, decisions[0].LastDay);
        var (hours, decidedAt) = (days.Sum(day => SuspectHours.Count(day.Suspects)), decisions.FirstOrDefault(each => each.Undone is null)?.At);
        return new(
            matter.Id,
            site.Id,
            site.Name,
            site.Division,
            areas.NameOf(site.Division[..6]),
            matter.Cause,
            matter.State,
            factors,
            hours,
            first,
            last,
            decidedAt
        );
    }

    private static string DescribeRule(SuspectCause cause, StationReview rules, List<SiteFactor> factors)
    {
        var (neighbourRule, inversionRule) = (rules.Neighbours, rules.Inversion);
        return cause switch
        {
            SuspectCause.Inverted =>
                $"PM2.5是PM10的一部分，但这些小时的数值比PM10高出{inversionRule.Percent}%和{inversionRule.Absolute}μg/m³以上。请查看切割器、加热除湿和纸带。",
            SuspectCause.Constant =>
                $"同一个数值连续出现（{DescribePerFactor((rule, _) => $"至少{rule.ConstantHours}小时")}），又不在检出限附近。请查看仪器和数采仪是否卡死。",
            _ =>
                $"日评价值与{neighbourRule.WithinKilometres}公里内最近的多数评价点相差{neighbourRule.TimesApart}倍以上（{DescribePerFactor((rule, unit) => $"差值超过{rule.LeastDifference}{unit}")}）。"
                    + "确有局地污染的，应当确认有效。",
        };

        string DescribePerFactor(Func<StationReview.Pollutant, string, string> describe) =>
            string.Join(
                '，',
                factors.Join(rules.Pollutants, factor => factor.Code, rule => rule.Code, (factor, rule) => factor.Name + describe(rule, factor.Unit))
            );
    }
}
