namespace Qingjian.Monitoring.Ingestion.Outages;

internal enum OutageState
{
    [Label("平台原因", Tone.Blue)]
    Ours,

    [Label("非平台原因", Tone.Paused)]
    NotOurs,

    [Label("已撤回", Tone.Paused)]
    Withdrawn,
}

internal enum OutageCause
{
    /// <summary>A gateway listened, and no logger was heard.</summary>
    [Label("未收到任何报文")]
    NoPackets,

    /// <summary>No gateway was running, or none could store packets.</summary>
    [Label("网关未运行")]
    NoGateway,

    /// <summary>The bureau knows of it, and the program could not notice it.</summary>
    [Label("人工登记")]
    Entered,
}

/// <summary>平台中断: a time in which the platform received nothing from any logger. The outage counts as the platform's fault until an engineer rules otherwise,
/// which he may do before its end.</summary>
internal sealed class Outage : IStateful<OutageState>, IInstallationWide
{
    /// <summary>A shorter interruption does not count as an outage.</summary>
    public static readonly TimeSpan MinDuration = TimeSpan.FromMinutes(5);

    public required string Id { get; init; }
    public OutageCause Cause { get; init; }
    public DateTimeOffset Since { get; set; }
    public DateTimeOffset? EndedAt { get; set; }

    /// <summary>What happened, in the words of whoever entered or last corrected it, or the stop of the database that the program saw.</summary>
    public string? Note { get; set; }

    /// <summary>Its hours are left out of rates, verdicts and checks. False for one that an earlier version recorded, until it is corrected.</summary>
    public bool Deducted { get; set; } = true;
    public OutageState State { get; set; }
    public long Version { get; set; }

    /// <summary>Beginning and end as people read them.</summary>
    public string FormatTimes() => $"{BeijingTime.ClockOf(Since):yyyy年M月d日HH:mm}{(EndedAt is { } end ? $"至{BeijingTime.ClockOf(end):M月d日HH:mm}" : "起")}";

    public InboxSummary DescribeForInbox() =>
        new(
            "outage",
            "平台中断",
            $"{BeijingTime.ClockOf(Since):M月d日HH:mm}起{(Cause == OutageCause.Entered ? "平台中断" : Cause.InChinese())}",
            Cause == OutageCause.Entered ? Cause.InChinese() : "系统自检",
            State.InChinese(),
            $"/outages/{Id}",
            this is { State: OutageState.Ours, EndedAt: null }
                ? [new InboxEntry(Cause == OutageCause.Entered ? "恢复后填写恢复时间" : "查明原因", Since) { Permission = Permission.ManageMonitors }]
                : []
        );
}
