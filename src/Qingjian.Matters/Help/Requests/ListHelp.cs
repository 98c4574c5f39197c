namespace Qingjian.Matters.Help.Requests;

internal static class ListHelp
{
    internal sealed record Row(
        string Id,
        string Division,
        string EnterpriseId,
        string EnterpriseName,
        string Topic,
        string Question,
        DateOnly? WantedOn,
        string AskedBy,
        DateTimeOffset AskedAt,
        DateTimeOffset DueAt,
        DateOnly? Day,
        string Visitors,
        string Advice,
        HelpState State
    );

    public static readonly ListDefinition<HelpRequest, Row> Definition = new("咨询帮扶", Permission.ReadOrders, h => h.AskedAt)
    {
        ["topic"] = new("主题", 34),
        ["enterpriseName"] = new("企业", 31),
        ["state"] = new("状态"),
        ["question"] = new("问题", 50) { Hidden = true },
        ["askedAt"] = new("提出时间"),
        ["dueAt"] = new("答复期限") { IsRunning = row => row.State is HelpState.Waiting },
        ["day"] = new("约定日期") { EmptyText = "未约定" },
        ["visitors"] = new("前往人员", 20) { Hidden = true },
        ["advice"] = new("答复或建议", 60) { Hidden = true },
    };
}
