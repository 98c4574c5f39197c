namespace Qingjian.Matters.Duties;

internal enum DutyState
{
    [Label("推进中", Tone.Blue)]
    Running,

    [Label("待确认", Tone.Near)]
    Reported,

    [Label("已完成", Tone.Good)]
    Done,

    [Label("已终止", Tone.Paused)]
    Dropped,
}

/// <summary>责任清单: one task of a list, with who leads, who supports, by when, and how far it is.</summary>
internal sealed class DutyItem : IStateful<DutyState>, IWithdrawable
{
    public required string Id { get; init; }
    public required string Division { get; init; }

    /// <summary>The list, and the goal within it.</summary>
    public required string List { get; init; }
    public string Goal { get; init; } = "";
    public int Place { get; init; }

    [FormField("任务", MaxLength = 2000)]
    public required string Task { get; init; }
    public string Summary { get; init; } = "";

    [FormField("牵头单位", Picker = Picker.Unit)]
    public required string Lead { get; init; }

    [FormField("配合单位", Optional = true)]
    public string Support { get; init; } = "";

    /// <summary>The leading unit, if it is an organisation of this installation; otherwise whoever maintains the list reports for it.</summary>
    public string? LeadOrganisationId { get; init; }
    public required string BegunBy { get; init; }
    public DateOnly DueOn { get; set; }

    /// <summary>Per cent, as its unit last reported.</summary>
    public int Percent { get; set; }

    [FormField("进展", MaxLength = 2000)]
    public string? Progress { get; set; }

    /// <summary>What the program counts to measure the item's progress; null where people report the progress.</summary>
    public DutyMeasure? Measure { get; set; }

    /// <summary>Steps on the way, the earliest first.</summary>
    public IReadOnlyList<Milestone> Milestones { get; set; } = [];

    /// <summary>The last day of the next open milestone, else its own.</summary>
    public DateOnly NextOn => Milestones.FirstOrDefault(each => each.DoneOn is null)?.DueOn ?? DueOn;
    public IReadOnlyList<string> FileIds { get; set; } = [];
    public string? ReportedBy { get; set; }
    public DateTimeOffset ChangedAt { get; set; }
    public DutyState State { get; set; }
    public long Version { get; set; }

    public InboxSummary DescribeForInbox() =>
        new(
            "duty-item",
            "责任清单",
            $"{List}：{Task}",
            Lead,
            State.InChinese(),
            $"/duties/{Id}",
            State switch
            {
                DutyState.Running =>
                [
                    new InboxEntry("报进展", ChangedAt)
                    {
                        Permission = Permission.CheckOrders,
                        Organisation = LeadOrganisationId,
                        People = LeadOrganisationId is null ? [BegunBy] : [],
                        Due = BeijingTime.EndOf(NextOn),
                        // The entry appears only 30 days ahead, or a whole year's list would bury today's work.
                        ShowsFrom = BeijingTime.StartOf(NextOn.AddDays(-30)),
                        EscalatesWhenDue = true,
                    },
                ],
                DutyState.Reported => [new InboxEntry("确认完成", ChangedAt) { Permission = Permission.TriageClues, Except = [ReportedBy ?? ""] }],
                _ => [],
            }
        );
}
