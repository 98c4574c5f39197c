namespace Qingjian.Insight.Evaluation;

/// <summary>What an evaluation shows, each measure named <c>dataset.measure</c>.</summary>
internal static class Gauges
{
    /// <param name="Better">1 where more is better, -1 where less is, 0 where the number alone does not say.</param>
    internal sealed record GaugeSpec(string Group, string Key, int Better = 0);

    /// <param name="By">Dimension of its lines.</param>
    /// <param name="Heading">The heading of the column that names the lines.</param>
    /// <param name="Measures">Its columns; lines are sorted by the first.</param>
    internal sealed record Table(string Key, string Title, string By, string Heading, params IReadOnlyList<string> Measures);

    public static readonly IReadOnlyList<GaugeSpec> All =
    [
        new("办案", "cases.count"),
        new("办案", "decisions.count"),
        new("办案", "decisions.fines"),
        new("办案", "case-kinds.spot-fines"),
        new("办案", "head-count.average"),
        new("办案", MeasureCalculator.PerHead),
        new("办案", "cases.off-site-share", 1),
        new("检查", "inspections.count"),
        new("检查", "inspections.person-times"),
        new("检查", "inspections.find-rate", 1),
        new("检查", "inspections.random-share"),
        new("检查", "inspections.in-time-rate", 1),
        new("检查", "presence.there-rate", 1),
        new("检查", "mobile-records.count"),
        new("办案时效", "cases.in-time-rate", 1),
        new("办案时效", "decisions.median-days", -1),
        new("办案时效", "decisions.p90-days", -1),
        new("办案时效", "decisions.lengthy-share", -1),
        new("办案时效", "decisions.late-share", -1),
        new("办案时效", "publications.in-time-rate", 1),
        new("质量和执行", "file-scores.mean", 1),
        new("质量和执行", "decisions.deviation"),
        new("质量和执行", "remedies.corrected-rate", -1),
        new("质量和执行", "fines.paid-rate", 1),
        new("质量和执行", "fines.late-fee-paid"),
        new("质量和执行", "fines.court"),
        new("整改、举报和督办", "problems.closed-rate", 1),
        new("整改、举报和督办", "complaints.in-time-rate", 1),
        new("整改、举报和督办", "complaints.satisfaction", 1),
        new("整改、举报和督办", "complaints.case-rate"),
        new("整改、举报和督办", "orders.closed-rate", 1),
        new("整改、举报和督办", "orders.in-time-rate", 1),
    ];

    public static readonly IReadOnlyList<Table> Tables =
    [
        new("months", "逐月变化", "month", "月份", "decisions.count", "decisions.fines", "inspections.person-times"),
        new(
            "counties",
            "各地区",
            "county",
            "地区",
            "decisions.count",
            "decisions.fines",
            "case-kinds.spot",
            "inspections.count",
            "inspections.person-times",
            "inspections.find-rate",
            "decisions.deviation",
            "fines.paid-rate"
        ),
        new(
            "units",
            "各机构",
            "unit",
            "机构",
            "decisions.count",
            "head-count.average",
            MeasureCalculator.PerHead,
            "decisions.fines",
            "inspections.count",
            "inspections.find-rate",
            "cases.in-time-rate",
            "decisions.median-days",
            "file-scores.mean"
        ),
        new(
            "officers",
            "执法人员",
            "officer",
            "姓名",
            "inspections.count",
            "inspections.find-rate",
            "inspections.in-time-rate",
            "presence.there-rate",
            "decisions.count",
            "decisions.fines",
            "decisions.median-days",
            "file-scores.mean",
            "remedies.corrected"
        ),
        new("kinds", "案件类型", "kind", "类型（含当场处罚和配套措施）", "case-kinds.count"),
        new("triggers", "各类起因的发现率", "trigger", "起因", "inspections.find-rate", "inspections.count"),
        new("mobile", "移动执法记录", "kind", "记录种类", "mobile-records.count"),
        new("articles", "法条使用频率", "article", "处罚依据", "decisions.count"),
        new("causes", "违法行为", "cause", "违法行为", "decisions.count", "decisions.fines"),
    ];

    /// <summary>Exceedances and complaints against cases: the last column is the cases.</summary>
    public static readonly IReadOnlyList<Table> BlindSpotTables =
    [
        new("blind-counties", "各地区的超标、举报与立案", "county", "地区", "orders.exceedances", "complaints.count", "cases.count"),
        new("blind-industries", "各行业的超标、举报与立案", "industry", "行业", "orders.exceedances", "complaints.count", "cases.count"),
    ];

    /// <summary>A visit counts for one organisation, a case for those of all its officers.</summary>
    public static string DimensionOf(Table table, string measure) =>
        table.By == "unit" && measure.StartsWith("inspections.", StringComparison.Ordinal) ? "agency" : table.By;
}
