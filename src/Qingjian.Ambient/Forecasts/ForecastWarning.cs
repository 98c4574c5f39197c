using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Forecasts;

internal enum ForecastWarningState
{
    [Label("待研判", Tone.Near)]
    Open,

    [Label("已研判", Tone.Good)]
    Weighed,

    [Label("已失效", Tone.Paused)]
    Lapsed,
}

/// <summary>预报提醒: the forecast air of an area meets the criteria of a warning.</summary>
internal sealed class ForecastWarning : IStateful<ForecastWarningState>
{
    public required string Id { get; init; }
    public required string Division { get; init; }

    /// <summary>Empty, except in the reminders that the model of an earlier release raised.</summary>
    public required string ForecastId { get; init; }
    public required string SubjectId { get; init; }
    public SiteKind Kind { get; init; }
    public required string Title { get; init; }
    public required string Detail { get; init; }

    /// <summary>The warning level; for air only.</summary>
    public ControlLevel? Level { get; init; }

    /// <summary>The level as a number: only a worse forecast warns again before <see cref="UntilAt"/>.</summary>
    public int Severity { get; init; }
    public DateTimeOffset RaisedAt { get; init; }

    /// <summary>End of the forecast.</summary>
    public DateTimeOffset UntilAt { get; init; }
    public ForecastWarningState State { get; set; }
    public long Version { get; set; }

    public InboxSummary DescribeForInbox() =>
        new(
            "forecast-warning",
            "预报提醒",
            Title,
            "环境质量预报",
            State.InChinese(),
            $"/forecast-warnings/{Id}",
            State == ForecastWarningState.Open
                ?
                [
                    new InboxEntry("研判", RaisedAt) { Permission = Permission.ReviewData, ShowsUntil = UntilAt },
                    new InboxEntry("查看", RaisedAt)
                    {
                        Box = InboxBox.Copied,
                        Permission = Permission.ApproveReports,
                        ShowsUntil = UntilAt,
                    },
                ]
                : []
        );
}

internal static class ForecastWarningStateMachine
{
    internal sealed record Row(
        string Id,
        string Division,
        string ForecastId,
        SiteKind Kind,
        string Title,
        string Detail,
        ControlLevel? Level,
        DateTimeOffset RaisedAt,
        ForecastWarningState State
    );

    public static readonly StateMachine<ForecastWarning, ForecastWarningState> Table = new StateMachine<ForecastWarning, ForecastWarningState>(
        "forecast-warning",
        "预报提醒"
    )
        .UserAction<ReasonRequest>("weigh", "研判", Permission.ReviewData, Transition.From(ForecastWarningState.Open).To(ForecastWarningState.Weighed))
        .SystemAction<LapseWarning, EmptyRequest>("lapse", "失效", Transition.From(ForecastWarningState.Open).To(ForecastWarningState.Lapsed));

    public static readonly ListDefinition<ForecastWarning, Row> Definition = new("预报提醒", Permission.ReadReports, w => w.RaisedAt)
    {
        ["title"] = new("提醒", 40),
        ["state"] = new("状态"),
        ["kind"] = new("要素", 11),
        ["detail"] = new("预报", 54),
        ["raisedAt"] = new("发出"),
    };
}
