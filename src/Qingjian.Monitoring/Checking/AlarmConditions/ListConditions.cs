namespace Qingjian.Monitoring.Checking.AlarmConditions;

/// <summary>报警条件 of an area, with how many outlets each is raised for now.</summary>
internal static class ListConditions
{
    internal sealed record Row(
        string Id,
        int Number,
        string Name,
        string Division,
        string ScopeSay,
        string RuleSay,
        IReadOnlyList<string> Levels,
        bool Enabled,
        int Watched,
        int Raised,
        DateTimeOffset? LastStepAt,
        string EditedBy,
        DateTimeOffset EditedAt,
        long Version
    );

    private static readonly ListDefinition<AlarmCondition, Row> Definition = new(
        "报警条件",
        Permission.ReadDuty,
        ("alarm.export", "list", "alarm-conditions"),
        QueryConditions
    )
    {
        Topic = "alarm-conditions",
        ToRows = Views,
        SearchTexts = [c => c.Name],
        DivisionOf = c => c.Division,
        At = c => c.EditedAt,
        Sort = "number",
        Tabs = new() { { "enabled", "启用", c => c.Enabled }, { "disabled", "停用", c => !c.Enabled } },
        ["number"] = new("编号", 8),
        ["name"] = new("名称", 31),
        ["ruleSay"] = new("条件", 51),
        ["scopeSay"] = new("范围", 21),
        ["enabled"] = new("状态", r => r.Enabled ? new ColouredLabel("启用", Tone.Good) : new ColouredLabel("停用", Tone.Paused), 13)
        {
            FormatAs = CellKind.State,
        },
        ["watched"] = new("监视的排放口（个）", 15),
        ["raised"] = new("正在报警（个）", 18),
        ["lastStepAt"] = new("最近一次变化") { EmptyText = "从未触发" },
        ["editedBy"] = new("最近修改人", 16),
        ["editedAt"] = new("最近修改"),
    };

    public static void Map(RouteGroupBuilder conditions) => Definition.Map(conditions);

    public static async Task<List<Row>> Views(IReadOnlyList<AlarmCondition> conditions, MonitoringDb db, CancellationToken ct)
    {
        var ids = conditions.Select(condition => condition.Id).ToList();
        var watched = await db.Set<AlarmStanding>()
            .Where(s => ids.Contains(s.ConditionId))
            .GroupBy(s => s.ConditionId)
            .Select(g => new
            {
                g.Key,
                Count = g.Count(),
                Raised = g.Count(s => s.Level > 0),
            })
            .ToDictionaryAsync(g => g.Key, ct);
        var lastStepTimes = await db.Set<AlarmStep>()
            .Where(s => ids.Contains(s.ConditionId))
            .GroupBy(s => s.ConditionId)
            .Select(g => new { g.Key, At = g.Max(s => s.At) })
            .ToDictionaryAsync(g => g.Key, g => (DateTimeOffset?)g.At, ct);
        return
        [
            .. conditions.Select(c => new Row(
                c.Id,
                c.Number,
                c.Name,
                c.Division,
                AlarmWords.Describe(c.Scope),
                AlarmWords.Describe(c.Rule),
                [.. c.Rule.Levels.Select(level => level.Name)],
                c.Enabled,
                watched.GetValueOrDefault(c.Id)?.Count ?? 0,
                watched.GetValueOrDefault(c.Id)?.Raised ?? 0,
                lastStepTimes.GetValueOrDefault(c.Id),
                c.EditedBy,
                c.EditedAt,
                c.Version
            )),
        ];
    }

    private static IQueryable<AlarmCondition> QueryConditions(MonitoringDb db) => db.Set<AlarmCondition>().AsNoTracking();
}
