namespace Qingjian.Matters.Inquiry.Alerts;

internal static class ListAlerts
{
    internal sealed record Row(
        string Id,
        string Division,
        string Title,
        string? Element,
        string? Label,
        string BegunBy,
        DateTimeOffset BegunAt,
        AlertState State
    );

    public static readonly ListDefinition<AlertMode, Row> Definition = new("战时", Permission.ReadClues, a => a.BegunAt)
    {
        ["title"] = new("原因", 37),
        ["state"] = new("状态"),
        ["label"] = new("标签", 23) { EmptyText = "全部" },
        ["begunBy"] = new("发起人", 14),
        ["begunAt"] = new("开始"),
        ["element"] = new(
            "环境要素",
            row => Enum.TryParse<AlertElement>(row.Element, ignoreCase: true, out var element) ? element.InChinese() : row.Element,
            14
        )
        {
            EmptyText = "全部",
        },
    };
}
