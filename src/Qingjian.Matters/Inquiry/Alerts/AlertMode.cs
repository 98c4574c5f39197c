namespace Qingjian.Matters.Inquiry.Alerts;

internal enum AlertState
{
    [Label("战时", Tone.Bad)]
    On,

    [Label("已解除", Tone.Paused)]
    Lifted,
}

internal enum AlertElement
{
    [Label("大气")]
    Air,

    [Label("水")]
    Water,
}

/// <summary>平战结合: while the alert is in force, tasks about the sources that it covers are urgent and have shorter time limits.</summary>
internal sealed class AlertMode : IStateful<AlertState>
{
    public required string Id { get; init; }
    public required string Division { get; init; }

    /// <summary>E.g. 重污染天气橙色预警.</summary>
    [FormField("原因", MaxLength = 60)]
    public required string Title { get; init; }

    /// <summary>Element of the environment (air, water …); null for all.</summary>
    [FormField("环境要素", Optional = true)]
    public string? Element { get; init; }

    /// <summary>The label of the sources that the alert covers; null for all.</summary>
    [FormField("标签", MaxLength = 40, Optional = true)]
    public string? Label { get; set; }

    /// <summary>The heavy pollution warning that started the alert, or null.</summary>
    public string? EpisodeId { get; init; }
    public required string BegunBy { get; init; }
    public DateTimeOffset BegunAt { get; init; }
    public AlertState State { get; set; }
    public long Version { get; set; }

    public InboxSummary DescribeForInbox() =>
        new(
            "alert-mode",
            "战时",
            Title,
            BegunBy,
            State.InChinese(),
            $"/alert-modes/{Id}",
            // After a week, somebody is asked to check whether the alert is still needed.
            State == AlertState.On
                ? [new InboxEntry("解除", BegunAt) { Permission = Permission.TriageClues, ShowsFrom = BegunAt.AddDays(7) }]
                : []
        );
}
