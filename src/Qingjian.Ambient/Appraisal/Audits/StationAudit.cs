using Qingjian.Ambient.Laboratories.Stations;

namespace Qingjian.Ambient.Appraisal.Audits;

internal enum StationAuditState
{
    [Label("核查中", Tone.Accent)]
    Auditing,

    [Label("整改中", Tone.Near)]
    Mending,

    [Label("待复核", Tone.Blue)]
    Mended,

    [Label("已结束", Tone.Good)]
    Closed,

    [Label("已撤销", Tone.Paused)]
    Cancelled,
}

internal enum StationFault
{
    [Label("一般", Tone.Near)]
    Ordinary,

    [Label("严重", Tone.Bad)]
    Serious,
}

internal sealed record StationFinding(StationFault Severity, string Text);

internal sealed record StationMending(string PersonId, string By, DateTimeOffset At, string Text, IReadOnlyList<string> FileIds);

/// <summary>质量核查 of a station by somebody from outside it. The division is the station's.</summary>
internal sealed class StationAudit : IStateful<StationAuditState>
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string LaboratoryId { get; init; }
    public required string LaboratoryName { get; init; }

    [FormField("核查日期")]
    public DateOnly Day { get; init; }

    /// <summary>What the audit examined.</summary>
    [FormField("核查内容", MaxLength = 500)]
    public required string Scope { get; init; }
    public required string AuditorId { get; init; }
    public required string Auditor { get; init; }
    public required string AuditorDivision { get; init; }

    /// <summary>The station's capability when the audit was registered.</summary>
    public IReadOnlyList<CapabilityCheck> Capability { get; init; } = [];
    public IReadOnlyList<StationFinding> Findings { get; set; } = [];

    /// <summary>The station's rectification reports. The last report is the current one; the earlier ones were sent back.</summary>
    public IReadOnlyList<StationMending> Mendings { get; set; } = [];
    public DateTimeOffset? DueAt { get; set; }
    public DateTimeOffset BegunAt { get; init; }

    /// <summary>When the audit entered its current state.</summary>
    public DateTimeOffset Since { get; set; }
    public StationAuditState State { get; set; }
    public long Version { get; set; }

    /// <summary>Refuses a caller who may not act for the auditors. A colleague of the auditor may act, unless they belong to the station or reported a
    /// rectification for it.</summary>
    public Refusal? CheckAuditor(Caller caller) =>
        AuditorDivision.StartsWith(caller.Division, StringComparison.Ordinal)
        && caller.OrganisationId != LaboratoryId
        && Mendings.All(each => !caller.Is(each.PersonId))
            ? null
            : Refusal.Of("station-audit-auditor", "该步骤由核查方办理；被核查的监测站请等待反馈或复核。");

    public InboxSummary DescribeForInbox() =>
        new(
            "station-audit",
            "质量核查",
            LaboratoryName,
            Auditor,
            State.InChinese(),
            $"/station-audits/{Id}",
            State switch
            {
                StationAuditState.Auditing => [new("反馈", Since) { Permission = Permission.WriteReports, People = [AuditorId] }],
                StationAuditState.Mending =>
                [
                    new("报告整改", Since)
                    {
                        Permission = Permission.WriteReports,
                        Except = [AuditorId],
                        Due = DueAt,
                        EscalatesWhenDue = true,
                    },
                ],
                StationAuditState.Mended => [new("复核通过", Since) { Permission = Permission.WriteReports, People = [AuditorId] }],
                _ => [],
            }
        );
}
