namespace Qingjian.Cases.Oversight;

internal enum OversightFault
{
    [Label("执法主体和资格")]
    Standing,

    [Label("执法程序")]
    Procedure,

    [Label("事实和证据")]
    Evidence,

    [Label("法律适用")]
    Law,

    [Label("自由裁量")]
    Discretion,

    [Label("文书和记录")]
    Papers,

    [Label("不履行职责")]
    Omission,

    [Label("作风和纪律")]
    Conduct,
}

internal enum OversightFindingState
{
    [Label("待认定")]
    Noted,

    [Label("待分工", Tone.Near)]
    Open,

    [Label("整改中", Tone.Accent)]
    Mending,

    [Label("待验收", Tone.Blue)]
    Reported,

    [Label("已销号", Tone.Good)]
    Accepted,

    [Label("已撤销", Tone.Paused)]
    Dropped,
}

/// <summary>稽查问题: a fault of an agency, tracked until it is rectified.</summary>
internal sealed class OversightFinding : IStateful<OversightFindingState>, IOverseen
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public OversightFindingState State { get; set; }
    public long Version { get; set; }
    public required string RoundId { get; init; }

    /// <summary>The position within its oversight, counted from 1.</summary>
    public int Place { get; init; }
    public required string Number { get; init; }
    public required string OrganisationId { get; init; }
    public required string OrganisationName { get; init; }
    public required IReadOnlyList<string> Units { get; init; }
    public required string ByDivision { get; init; }

    /// <summary>Ids of the team members. Involved holds the ids of those who worked on the file concerned.</summary>
    public required IReadOnlyList<string> Team { get; init; }
    public required IReadOnlyList<string> Involved { get; init; }

    /// <summary>The file in which it was found, and its number; null for what concerns the agency as a whole.</summary>
    public string? SampleId { get; init; }
    public string? About { get; init; }

    /// <summary>Id of that case or record; empty without one.</summary>
    [UnderSeal]
    public string ObjectId { get; init; } = "";
    public OversightFault Sort { get; init; }
    public required string Facts { get; init; }
    public required string Basis { get; init; }
    public required string Demand { get; init; }

    /// <summary>The last day that the inspecting side allows.</summary>
    public DateOnly? MendBy { get; set; }

    /// <summary>The end of the allowed last day, or of an earlier day that the agency set itself.</summary>
    public DateTimeOffset? DueAt { get; private set; }
    public string? OwnerId { get; set; }
    public string? OwnerName { get; set; }
    public string? Measures { get; set; }
    public string? Report { get; set; }
    public IReadOnlyList<string> Files { get; set; } = [];

    /// <summary>The agency was reminded that this day has passed.</summary>
    public bool Reminded { get; set; }
    public DateTimeOffset FoundAt { get; init; }
    public DateTimeOffset ActedAt { get; set; }

    public void SetDueDay(DateOnly day) => (DueAt, Reminded) = (BeijingTime.EndOf(day), false);

    /// <summary>Refuses a caller who may not judge this finding; otherwise null.</summary>
    public Refusal? CheckImpartial(Caller caller) =>
        this.CheckIsInspector(caller) ?? (caller.IsAmong(Involved) || caller.Is(OwnerId) ? OversightSides.OwnWorkRefusal : null);

    public InboxSummary DescribeForInbox() =>
        new("oversight-finding", "稽查整改", $"{Number} {Sort.InChinese()}", OrganisationName, State.InChinese(), $"/oversight-findings/{Id}", InboxEntries());

    private InboxEntry[] InboxEntries() =>
        State switch
        {
            OversightFindingState.Open => [.. EntriesForHeads("明确责任人"), OverdueEntry()],
            OversightFindingState.Mending =>
            [
                DueEntry("报告整改") with
                {
                    Permission = Permission.HandleTasks,
                    People = [OwnerId ?? ""],
                },
                .. EntriesForHeads("报告整改"),
                OverdueEntry(),
            ],
            OversightFindingState.Reported =>
            [
                new("验收", ActedAt)
                {
                    Permission = Permission.ScoreFiles,
                    Division = ByDivision,
                    Except = [.. Involved, OwnerId ?? ""],
                },
            ],
            _ => [],
        };

    private InboxEntry DueEntry(string step) => new(step, ActedAt) { Due = DueAt, EscalatesWhenDue = true };

    private IEnumerable<InboxEntry> EntriesForHeads(string step) =>
        Units
            .DefaultIfEmpty(OrganisationId)
            .Select(unit => DueEntry(step) with { Permission = Permission.DispatchTasks, Organisation = unit, Except = [OwnerId ?? ""] });

    private InboxEntry OverdueEntry() =>
        new("整改逾期", DueAt ?? ActedAt)
        {
            Box = InboxBox.Urged,
            Permission = Permission.ReadCases,
            People = Team,
            Due = DueAt,
            ShowsFrom = DueAt,
        };
}
