using Qingjian.Judgement.AlarmConditions;
using Qingjian.Monitoring.Judging.Exceedance;

namespace Qingjian.Monitoring.Checking.AlarmConditions;

/// <summary>Lists the current state of conditions for each outlet, and their steps.</summary>
internal static class ListStandings
{
    /// <param name="ConditionId">One condition.</param>
    internal sealed record Filter(string? ConditionId = null);

    internal sealed record Row(
        string Id,
        string ConditionId,
        string ConditionName,
        string OutletId,
        string OutletName,
        string EnterpriseName,
        string Division,
        int Level,
        string LevelName,
        string Colour,
        DateTimeOffset? RaisedAt,
        string Say,
        DateTimeOffset LookedAt
    );

    internal sealed record StepRow(
        string Id,
        string ConditionId,
        string ConditionName,
        string OutletId,
        string OutletName,
        string EnterpriseName,
        string Division,
        AlarmEventKind Kind,
        string LevelName,
        string Colour,
        DateTimeOffset At,
        DateTimeOffset NoticedAt,
        string Say
    );

    private static readonly ListDefinition<AlarmStanding, Row> Definition = new(
        "报警条件现在的状态",
        Permission.ReadDuty,
        ("alarm.export", "list", "alarm-standings"),
        QueryStandings
    )
    {
        SearchTexts = [s => s.EnterpriseName, s => s.OutletName, s => s.ConditionName],
        DivisionOf = s => s.Division,
        Topic = "alarm-conditions",
        Sort = "-level",
        OnlyDeclaredSortKeys = true,
        SortKeys =
        {
            ["level"] = s => s.Level,
            ["raisedAt"] = s => s.RaisedAt,
            ["enterpriseName"] = s => s.EnterpriseName,
            ["conditionName"] = s => s.ConditionName,
        },
        Tabs = new() { { "raised", "正在报警", s => s.Level > 0 }, { "quiet", "正常", s => s.Level == 0 } },
        ["conditionName"] = new("报警条件", 28),
        ["enterpriseName"] = new("企业", 31),
        ["outletName"] = new("排放口", 26),
        ["levelName"] = new(
            "现在",
            r => r.Level == 0 ? new ColouredLabel("正常", Tone.Good) : new ColouredLabel(r.LevelName, AlarmColours.ToLabel(r.Colour)?.Tone ?? Tone.Plain),
            14
        )
        {
            FormatAs = CellKind.State,
            SortsBy = "level",
        },
        ["raisedAt"] = new("触发时间") { EmptyText = "未触发" },
        ["say"] = new("说明", 46) { EmptyText = "未触发" },
    };

    private static readonly ListDefinition<AlarmStep, StepRow> StepRegister = new(
        "报警条件的触发和解除",
        Permission.ReadDuty,
        ("alarm.export", "list", "alarm-steps"),
        QuerySteps
    )
    {
        SearchTexts = [s => s.EnterpriseName, s => s.OutletName, s => s.ConditionName],
        DivisionOf = s => s.Division,
        Topic = "alarm-conditions",
        Sort = "-at",
        OnlyDeclaredSortKeys = true,
        SortKeys =
        {
            ["at"] = s => s.At,
            ["enterpriseName"] = s => s.EnterpriseName,
            ["conditionName"] = s => s.ConditionName,
        },
        Tabs = new Tabs<AlarmStep, AlarmEventKind>(s => s.Kind),
        ["at"] = new("时间"),
        ["conditionName"] = new("报警条件", 28),
        ["enterpriseName"] = new("企业", 29),
        ["outletName"] = new("排放口", 23),
        ["kind"] = new("变化") { FormatAs = CellKind.State },
        ["levelName"] = new("级别", 13),
        ["say"] = new("说明", 46),
    };

    public static void Map(RouteGroupBuilder conditions)
    {
        Definition.Map<Filter>(conditions, "/standings");
        StepRegister.Map<Filter>(conditions, "/steps");
    }

    private static IQueryable<AlarmStanding> QueryStandings(ListQuery query, Filter filter, MonitoringDb db) =>
        ApplyFilter(db.Set<AlarmStanding>(), filter).Between(query, s => s.RaisedAt);

    private static IQueryable<AlarmStep> QuerySteps(ListQuery query, Filter filter, MonitoringDb db) =>
        ApplyFilter(db.Set<AlarmStep>(), filter).Between(query, s => s.At);

    private static IQueryable<T> ApplyFilter<T>(IQueryable<T> rows, Filter filter)
        where T : AlarmAtOutlet => rows.AsNoTracking().WhereEquals(s => s.ConditionId, filter.ConditionId);
}
