namespace Qingjian.Matters.Duties;

internal static class ListDuties
{
    internal sealed record Row(
        string Id,
        string Division,
        string List,
        string Goal,
        int Place,
        string Task,
        string Summary,
        string Lead,
        string Support,
        DateOnly DueOn,
        int Percent,
        string? Progress,
        IReadOnlyList<string> FileIds,
        DateTimeOffset ChangedAt,
        DutyState State,
        DutyMeasure? Measure,
        IReadOnlyList<Milestone> Milestones
    );

    public static readonly ListDefinition<DutyItem, Row> Definition = new("责任清单", Permission.ReadCases, d => d.ChangedAt)
    {
        ["list"] = new("清单", 29),
        ["goal"] = new("目标", 26),
        ["task"] = new("任务", 34),
        ["summary"] = new("内容", 50),
        ["lead"] = new("牵头单位", 20),
        ["support"] = new("配合单位", 26),
        ["dueOn"] = new("期限") { IsRunning = row => row.State is DutyState.Running },
        ["percent"] = new("完成（%）"),
        ["progress"] = new("进展", 50),
        ["state"] = new("状态"),
    };
}
