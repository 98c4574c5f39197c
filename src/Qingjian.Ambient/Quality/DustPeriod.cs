namespace Qingjian.Ambient.Quality;

internal enum DustPeriodState
{
    [Label("已扣除", Tone.Good)]
    Deducted,

    [Label("已撤销", Tone.Paused)]
    Cancelled,
}

/// <summary>沙尘天气: days on which the particles of an area's stations are left out of its means. The values themselves stay valid.</summary>
internal sealed class DustPeriod : IStateful<DustPeriodState>
{
    public required string Id { get; init; }
    public required string Division { get; init; }

    /// <summary>Name of the division.</summary>
    public required string Area { get; init; }
    public DateOnly FirstDay { get; init; }
    public DateOnly LastDay { get; init; }
    public required string Basis { get; init; }
    public DateTimeOffset EnteredAt { get; init; }
    public DustPeriodState State { get; set; }
    public long Version { get; set; }

    public bool Covers(string division, DateOnly day) =>
        day >= FirstDay && day <= LastDay && division.StartsWith(DivisionScope.Prefix(Division), StringComparison.Ordinal);

    public string Describe() => Area + BeijingTime.InChinese(FirstDay) + (LastDay == FirstDay ? "" : $"至{LastDay.Month}月{LastDay.Day}日");

    public InboxSummary DescribeForInbox() => new("dust-period", "沙尘天气", $"{Describe()}沙尘天气", "", State.InChinese(), $"/dust-periods/{Id}", []);
}

internal static class DustPeriodStateMachine
{
    internal sealed record Row(
        string Id,
        string Division,
        string Area,
        DateOnly FirstDay,
        DateOnly LastDay,
        string Basis,
        DateTimeOffset EnteredAt,
        DustPeriodState State
    );

    public static readonly StateMachine<DustPeriod, DustPeriodState> Table = new StateMachine<DustPeriod, DustPeriodState>(
        "dust-period",
        "沙尘天气"
    ).UserAction<ReasonRequest>("cancel", "撤销扣除", Permission.ReviewData, Transition.From(DustPeriodState.Deducted).To(DustPeriodState.Cancelled));

    public static readonly ListDefinition<DustPeriod, Row> Definition = new("沙尘天气", Permission.ReadReports, period => period.EnteredAt)
    {
        ["area"] = new("影响范围", 16),
        ["firstDay"] = new("开始日期"),
        ["lastDay"] = new("结束日期"),
        ["state"] = new("状态"),
        ["basis"] = new("认定依据", 50),
        ["enteredAt"] = new("登记时间"),
    };
}
