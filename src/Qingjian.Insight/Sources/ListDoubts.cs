namespace Qingjian.Insight.Sources;

/// <summary>公众质疑 as the bureau answers them.</summary>
internal static class ListDoubts
{
    internal sealed record Row(
        string Id,
        string Division,
        string EnterpriseId,
        string EnterpriseName,
        string Figure,
        string Text,
        DateTimeOffset RaisedAt,
        DateTimeOffset DueAt,
        string Answer,
        DoubtState State,
        string Shown
    );

    public static readonly ListDefinition<FigureDoubt, Row> Definition = new("公众质疑", Permission.ReadClues, d => d.RaisedAt)
    {
        ["enterpriseName"] = new("企业", 29),
        ["figure"] = new("数据", 29),
        ["shown"] = new("当时显示", 40) { Hidden = true },
        ["text"] = new("质疑", 34),
        ["state"] = new("状态"),
        ["raisedAt"] = new("提出时间") { Hidden = true },
        ["dueAt"] = new("答复期限") { IsRunning = row => row.State == DoubtState.Raised },
        ["answer"] = new("答复", 40) { Hidden = true },
    };
}
