namespace Qingjian.Ambient.Tracing;

/// <summary>What a row of the list of tracings shows.</summary>
internal static class ListTraces
{
    internal sealed record Row(
        string Id,
        string Number,
        string Division,
        string SiteId,
        string SiteName,
        string FactorName,
        string Unit,
        DateTimeOffset FromAt,
        DateTimeOffset UntilAt,
        double Peak,
        RiseExtent Extent,
        string? Foremost,
        string ByName,
        DateTimeOffset TracedAt,
        string? Conclusion,
        TraceState State
    );

    public static readonly ListDefinition<SourceTrace, Row> Definition = new("溯源", Permission.ReadReports, t => t.FromAt)
    {
        SearchNumbers = [each => each.Number],
        ["siteName"] = new("站点", 20),
        ["factorName"] = new("因子", 16),
        ["fromAt"] = new("开始"),
        ["untilAt"] = new("结束") { Hidden = true },
        ["peak"] = new("最高值", row => $"{Curves.FormatValue(row.Peak)} {row.Unit}", 17),
        ["extent"] = new("范围") { FormatAs = CellKind.State },
        ["foremost"] = new("首要嫌疑", 34) { EmptyText = "无突出嫌疑源" },
        ["state"] = new("状态"),
        ["number"] = new("编号", 21),
        ["byName"] = new("发起") { Hidden = true },
        ["conclusion"] = new("结论", 50) { Hidden = true },
    };
}
