namespace Qingjian.Monitoring.Supervision.Rejudging;

internal static class ListVerdictChanges
{
    internal sealed record Row(
        string Id,
        string Division,
        string EnterpriseName,
        string OutletId,
        string OutletName,
        DateOnly Day,
        string Cause,
        string Summary,
        int Lost,
        IReadOnlyList<ChangedVerdict> Lines,
        IReadOnlyList<AffectedOrder> Orders,
        VerdictChangeState State,
        DateTimeOffset FoundAt
    );

    public static readonly ListDefinition<VerdictChange, Row> Definition = new("判定变更", Permission.CheckOrders, c => c.FoundAt)
    {
        ["enterpriseName"] = new("企业", 28),
        ["outletName"] = new("排放口", 18),
        ["day"] = new("数据日期"),
        ["summary"] = new("变化", 36),
        ["orderNumbers"] = new("涉及的督办单", row => row.Orders.Count == 0 ? null : string.Join('、', row.Orders.Select(order => order.Number)), 24)
        {
            EmptyText = "无",
        },
        ["state"] = new("状态"),
        ["cause"] = new("起因", 30) { Hidden = true },
        ["foundAt"] = new("变更时间") { Hidden = true },
    };
}
