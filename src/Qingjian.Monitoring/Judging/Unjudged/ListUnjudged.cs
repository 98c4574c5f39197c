using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Platform.Core.Overview;

namespace Qingjian.Monitoring.Judging.Unjudged;

/// <summary>未判定的数据: one row for each outlet that sends values which nobody judges.</summary>
internal static class ListUnjudged
{
    /// <summary>The console address of the list of open rows.</summary>
    public const string OpenPath = "/unjudged?state=open";

    /// <param name="Id">The outlet; or the logger, where it is bound to no outlet.</param>
    /// <param name="Reason">The reason to fix first.</param>
    /// <param name="Factors">Names of the pollutants, with the reason where it is another.</param>
    /// <param name="WaivedBy">Who said that they need no judging; null while they wait.</param>
    internal sealed record Row(
        string Id,
        string Name,
        string EnterpriseId,
        string EnterpriseName,
        string Division,
        Medium Medium,
        UnjudgedReason Reason,
        string Factors,
        DateOnly FirstDay,
        DateOnly LastDay,
        string? WaivedBy,
        string? WaivedWhy
    );

    /// <param name="Reason">Only with this reason.</param>
    /// <param name="EnterpriseId">Only of this enterprise.</param>
    internal sealed record Filter([Offered("原因")] EnumParameter<UnjudgedReason>? Reason = null, string? EnterpriseId = null);

    private static readonly ListDefinition<Row, Row> Definition = new(
        "未判定的数据",
        Permission.ReadReadings,
        ("verdict.unjudged-export", "list", "unjudged"),
        ListRows
    )
    {
        Topic = "verdicts",
        SearchTexts = [r => r.EnterpriseName, r => r.Name, r => r.Factors],
        DivisionOf = r => r.Division,
        Sort = "enterpriseName",
        OnlyDeclaredSortKeys = true,
        SortKeys =
        {
            ["enterpriseName"] = r => r.EnterpriseName,
            ["reason"] = r => r.Reason,
            ["firstDay"] = r => r.FirstDay,
        },
        Tabs = new() { { "open", "待处理", r => r.WaivedBy == null }, { "waived", "不需判定", r => r.WaivedBy != null } },
        ["enterpriseName"] = new("企业", 31),
        ["name"] = new("排放口", 21),
        ["reason"] = new("原因") { FormatAs = CellKind.State },
        ["factors"] = new("未判定的因子", 26),
        ["firstDay"] = new("最早的数据"),
        ["lastDay"] = new("最近的数据"),
        ["waivedWhy"] = new("不需判定的理由", r => r.WaivedBy is null ? null : $"{r.WaivedWhy}（{r.WaivedBy}）", 21),
    };

    public static void Map(RouteGroupBuilder unjudged) => Definition.Map<Filter>(unjudged);

    /// <summary>The number of open rows, as a figure.</summary>
    /// <param name="count">How many.</param>
    /// <param name="area">The rest of the query: empty, or <c>&amp;division=…</c>.</param>
    public static Figure BuildFigure(int count, string area) =>
        new("未判定", count, "个", "收到了小时值，因缺少因子、标准或限值而未判定的排放口", OpenPath + area);

    /// <summary>Converts a subject to its row.</summary>
    public static Row ToRow(UnjudgedSubject one)
    {
        var (shown, reason) = (one.Shown.ToList(), one.Reason);
        var names = shown.Select(each => ReadSource.NameOf(each.Row.Code) + (each.Reason == reason ? "" : $"（{each.Reason.InChinese()}）"));
        return new(
            one.Id,
            one.Name,
            one.EnterpriseId,
            one.EnterpriseName,
            one.Division,
            one.Medium,
            reason,
            string.Join('、', names),
            shown.Min(each => each.Row.FirstDay),
            shown.Max(each => each.Row.LastDay),
            shown[0].Row.WaivedBy,
            shown[0].Row.WaivedWhy
        );
    }

    private static async Task<List<Row>> ListRows(Filter filter, FindUnjudged find, CancellationToken ct) =>
        [
            .. (await find.ListSubjects(ids: null, ct))
                .Select(ToRow)
                .AsQueryable()
                .WhereEquals(row => row.Reason, filter.Reason)
                .WhereEquals(row => row.EnterpriseId, filter.EnterpriseId),
        ];
}
