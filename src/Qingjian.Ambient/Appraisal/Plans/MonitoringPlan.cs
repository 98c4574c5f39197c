namespace Qingjian.Ambient.Appraisal.Plans;

internal enum MonitoringPlanState
{
    [Label("编制中", Tone.Accent)]
    Draft,

    [Label("待批准", Tone.Near)]
    Submitted,

    [Label("已批准", Tone.Good)]
    Approved,
}

internal enum MonitoringPace
{
    [Label("手工，每月")]
    Monthly,

    [Label("手工，每季度")]
    Quarterly,

    [Label("手工，每半年")]
    HalfYearly,

    [Label("手工，每年")]
    Yearly,

    [Label("自动，每小时")]
    Hourly,

    [Label("自动，每4小时")]
    FourHourly,
}

internal sealed record PlannedFactor(string Code, string Name);

/// <summary>Which factors are to be measured at a site, how often, and in which months. The first and last months are included.</summary>
internal sealed record MonitoringTask(string SiteId, string Site, MonitoringPace Pace, IReadOnlyList<PlannedFactor> Factors, int FirstMonth, int LastMonth)
{
    public bool IsAutomatic() => Pace is MonitoringPace.Hourly or MonitoringPace.FourHourly;
}

/// <summary>年度监测方案 of a county.</summary>
internal sealed class MonitoringPlan : IStateful<MonitoringPlanState>
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string County { get; init; }
    public int Year { get; init; }
    public IReadOnlyList<MonitoringTask> Lines { get; set; } = [];
    public string? SubmitterId { get; set; }
    public DateTimeOffset BegunAt { get; init; }

    /// <summary>When the plan entered its current state.</summary>
    public DateTimeOffset Since { get; set; }
    public MonitoringPlanState State { get; set; }
    public long Version { get; set; }

    public InboxSummary DescribeForInbox() =>
        new(
            "monitoring-plan",
            "监测方案",
            $"{County}{Year}年监测方案",
            County,
            State.InChinese(),
            $"/monitoring-plans/{Id}",
            State switch
            {
                MonitoringPlanState.Draft => [new("提交", Since) { Permission = Permission.WriteReports }],
                MonitoringPlanState.Submitted => [new("批准", Since) { Permission = Permission.ApproveReports, Except = [SubmitterId ?? ""] }],
                _ => [],
            }
        );
}
