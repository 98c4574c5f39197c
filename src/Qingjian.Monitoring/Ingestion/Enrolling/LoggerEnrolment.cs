namespace Qingjian.Monitoring.Ingestion.Enrolling;

internal enum LoggerEnrolmentState
{
    [Label("待审核", Tone.Near)]
    Waiting,

    [Label("待数采仪确认", Tone.Blue)]
    Assigned,

    [Label("已入网", Tone.Good)]
    Enrolled,

    [Label("不予入网", Tone.Paused)]
    Refused,
}

/// <summary>入网申请: a logger without MN has asked for one (1001). It belongs to no area yet, so every engineer sees it.</summary>
internal sealed class LoggerEnrolment : IStateful<LoggerEnrolmentState>, IInstallationWide
{
    public required string Id { get; init; }

    /// <summary>Derived from the hardware numbers, so that a device is recognised when it applies again.</summary>
    public required string ProposedMn { get; init; }
    public required string LoggerNo { get; init; }
    public required string CpuNo { get; init; }
    public required string Macs { get; init; }
    public required string SystemType { get; init; }

    /// <summary>The address from which it asked, and later the one to which the MN was sent.</summary>
    public required string Peer { get; set; }
    public DateTimeOffset AskedAt { get; set; }

    /// <summary>The MN of the registered logger that an engineer has identified the applicant as.</summary>
    public string? Mn { get; set; }
    public DateTimeOffset? SentAt { get; set; }
    public string? ConversationId { get; set; }

    /// <summary>Why the MN has not reached it, in Chinese.</summary>
    public string? Trouble { get; set; }
    public LoggerEnrolmentState State { get; set; }
    public long Version { get; set; }

    public void Assign(string? mn) => (Mn, SentAt, ConversationId, Trouble) = (mn, null, null, null);

    public InboxSummary DescribeForInbox() =>
        new(
            "logger-enrolment",
            "入网申请",
            $"数采仪{LoggerNo}",
            Peer,
            State.InChinese(),
            $"/logger-enrolments/{Id}",
            State switch
            {
                LoggerEnrolmentState.Waiting => [new InboxEntry("审核入网", AskedAt) { Permission = Permission.ManageMonitors }],
                LoggerEnrolmentState.Assigned => [new InboxEntry("跟进入网", AskedAt) { Permission = Permission.ManageMonitors }],
                _ => [],
            }
        );
}
