namespace Qingjian.Monitoring.Ingestion.Gateway.Backfill;

/// <summary>补数记录: what the gateway asked for by itself, and what came.</summary>
internal static class ListAsks
{
    /// <param name="Monitor">One logger.</param>
    internal sealed record Filter(string? Monitor = null);

    /// <param name="Kind">hour, minute, day.</param>
    internal sealed record AskRow(
        string Id,
        string MonitorId,
        string Mn,
        string Name,
        string Kind,
        DateTimeOffset From,
        DateTimeOffset To,
        int Periods,
        int Got,
        int Turn,
        DateTimeOffset AskedAt,
        DateTimeOffset EndedAt,
        string Outcome,
        string ConversationId
    )
    {
        public string EnterpriseName { get; init; } = "";
    }

    private static readonly ListDefinition<BackfillAsk, AskRow> Definition = new(
        "自动补数记录",
        Permission.ReadReadings,
        ("backfill.export", "list", "backfill"),
        QueryAsks
    )
    {
        Topic = "conversations",
        ToRows = View,
        SearchNumbers = [a => a.Mn],
        SearchTexts = [a => a.Name],
        DivisionOf = a => a.Division,
        At = a => a.AskedAt,
        Sort = "-askedAt",
        OnlyDeclaredSortKeys = true,
        SortKeys =
        {
            ["askedAt"] = a => a.AskedAt,
            ["from"] = a => a.FromAt,
            ["name"] = a => a.Name,
            ["periods"] = a => a.Periods,
            ["got"] = a => a.Got,
        },
        Tabs = new()
        {
            { "full", "全部补到", a => a.Got >= a.Periods },
            { "part", "部分补到", a => a.Got > 0 && a.Got < a.Periods },
            { "none", "未补到", a => a.Got == 0 },
        },
        ["name"] = new("数采仪", 30),
        ["enterpriseName"] = new("企业", 29),
        ["mn"] = new("MN", 30),
        ["kind"] = new("数据", a => DescribeKind(a.Kind), 14),
        ["from"] = new("自"),
        ["to"] = new("至"),
        ["periods"] = new("缺（组）", 17),
        ["got"] = new("补到（组）", 19),
        ["turn"] = new("次数", 11),
        ["askedAt"] = new("请求时间"),
        ["outcome"] = new("结果", 34),
        ["result"] = new(
            "补数情况",
            a =>
                a.Got >= a.Periods ? new ColouredLabel("全部补到", Tone.Good)
                : a.Got > 0 ? new ColouredLabel("部分补到", Tone.Near)
                : new ColouredLabel("未补到", Tone.Bad),
            15
        )
        {
            FormatAs = CellKind.State,
        },
    };

    public static void Map(IEndpointRouteBuilder app)
    {
        var asks = app.MapGroup("/api/backfill").WithTags("backfill");
        Definition.Map<Filter>(asks);
    }

    private static AskRow View(BackfillAsk a, VisibleStations stations) =>
        new(
            a.Id,
            a.MonitorId,
            a.Mn,
            a.Name,
            a.Command == 2061 ? "hour"
                : a.Command == 2051 ? "minute"
                : "day",
            a.FromAt,
            a.ToAt,
            a.Periods,
            a.Got,
            a.Turn,
            a.AskedAt,
            a.EndedAt,
            a.Outcome,
            a.ConversationId
        )
        {
            EnterpriseName = stations.FindByMn(a.Mn)?.EnterpriseName ?? "",
        };

    private static string DescribeKind(string kind) =>
        kind switch
        {
            "hour" => "小时",
            "minute" => "分钟",
            _ => "日",
        };

    private static IQueryable<BackfillAsk> QueryAsks(Filter filter, GatewayDb db) =>
        db.BackfillAsks.AsNoTracking().WhereEquals(a => a.MonitorId, filter.Monitor);
}
