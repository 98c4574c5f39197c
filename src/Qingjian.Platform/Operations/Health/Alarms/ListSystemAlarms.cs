using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Lists;

namespace Qingjian.Platform.Operations.Health.Alarms;

internal static class ListSystemAlarms
{
    internal sealed record Row(
        string Id,
        string Part,
        string Figure,
        string Detail,
        string Advice,
        string? Path,
        string Where,
        bool Grave,
        DateTimeOffset BeganAt,
        DateTimeOffset? EndedAt,
        SystemAlarmState State
    );

    public static readonly ListDefinition<SystemAlarm, Row> Definition = new(
        "系统告警",
        Permission.ManageSettings,
        a => a.BeganAt,
        a => new Row(a.Id, a.Part, a.Figure, a.Detail, a.Advice, a.Path, Where(a.Programs), a.Grave, a.BeganAt, a.EndedAt, a.State)
    )
    {
        ["part"] = new("告警", 23),
        ["state"] = new("状态"),
        ["grave"] = new("级别", row => row.Grave ? "红色" : "橙色", 11),
        ["figure"] = new("情况", 23),
        ["where"] = new("范围", 20),
        ["beganAt"] = new("开始"),
        ["endedAt"] = new("解除") { EmptyText = "未解除" },
        ["lasted"] = new("持续（分钟）", row => (long?)(row.EndedAt - row.BeganAt)?.TotalMinutes, 17),
    };

    private static string Where(IReadOnlyList<string> programs) => programs.Count == 0 ? "整个系统" : string.Join("、", programs);
}
