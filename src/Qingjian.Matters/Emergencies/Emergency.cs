namespace Qingjian.Matters.Emergencies;

internal enum EmergencyState
{
    [Label("响应中", Tone.Bad)]
    Responding,

    [Label("响应终止", Tone.Near)]
    Over,

    [Label("已总结", Tone.Good)]
    Reviewed,
}

/// <summary>突发环境事件分级 (国家突发环境事件应急预案, annex 1).</summary>
internal enum EmergencyLevel
{
    [Label("一般", Tone.Blue)]
    General,

    [Label("较大", Tone.Near)]
    Larger,

    [Label("重大", Tone.Orange)]
    Major,

    [Label("特别重大", Tone.Bad)]
    Extreme,
}

/// <summary>A step of the response.</summary>
/// <param name="Name">What is to be done.</param>
/// <param name="DueAt">By when.</param>
/// <param name="DoneAt">When it was done; null while it is open.</param>
/// <param name="By">Who.</param>
/// <param name="Note">How it went.</param>
internal sealed record ResponseStep(string Name, DateTimeOffset DueAt, DateTimeOffset? DoneAt, string? By, string? Note);

/// <summary>突发环境事件 (an environmental emergency), or a drill of one: the response steps with their deadlines, monitoring points and rounds, reports and lessons
/// learned.</summary>
internal sealed class Emergency : IStateful<EmergencyState>, IWithdrawable
{
    public required string Id { get; init; }
    public required string Division { get; init; }

    [FormField("名称", MaxLength = 60)]
    public required string Title { get; init; }

    /// <summary>应急演练 (a drill): handled exactly like a real emergency, and marked as a drill everywhere.</summary>
    [FormField("这是演练", Optional = true)]
    public bool Drill { get; init; }
    public EmergencyLevel Level { get; set; }

    [FormField("地点", Optional = true)]
    public required string Place { get; init; }

    /// <summary>Degrees CGCS2000.</summary>
    public double? Longitude { get; init; }
    public double? Latitude { get; init; }

    [FormField("涉事企业", Optional = true)]
    public string? EnterpriseId { get; init; }

    [FormField("情况", MaxLength = 2000)]
    public required string Matter { get; init; }

    [FormField("发生时间")]
    public DateTimeOffset HappenedAt { get; init; }
    public DateTimeOffset ReportedAt { get; init; }
    public required string ReportedBy { get; init; }
    public IReadOnlyList<ResponseStep> Steps { get; set; } = [];
    public IReadOnlyList<WatchPoint> Points { get; set; } = [];
    public IReadOnlyList<WatchValue> Values { get; set; } = [];

    /// <summary>Limits set for this event, covering factors for which the standard of a monitoring point has no limit.</summary>
    public IReadOnlyList<WatchLimit> Limits { get; set; } = [];
    public IReadOnlyList<UsedSupply> Supplies { get; set; } = [];
    public DrillNotes? DrillNotes { get; set; }
    public int Reports { get; set; }

    /// <summary>What went well, what did not, what changes.</summary>
    [FormField("经验教训", MaxLength = 5000)]
    public string? Lessons { get; set; }

    /// <summary>Who assessed the damage, and the result; null if there was no assessment.</summary>
    public string? Assessment { get; set; }
    public EmergencyState State { get; set; }
    public long Version { get; set; }

    public string Named => Drill ? $"【演练】{Title}" : Title;

    /// <summary>Marks a step as done if it is still open. Issuing a report or entering a sample also completes the matching step.</summary>
    public void CompleteStep(string step, UnitOfWork work, string note) =>
        Steps = [
            .. Steps.Select(each => each.Name == step && each.DoneAt is null ? each with { DoneAt = work.Now, By = work.Caller.Name, Note = note } : each),
        ];

    public InboxSummary DescribeForInbox() => new("emergency", "突发环境事件", Named, ReportedBy, State.InChinese(), $"/emergencies/{Id}", [.. InboxEntries()]);

    private IEnumerable<InboxEntry> InboxEntries()
    {
        if (State == EmergencyState.Over)
            yield return new InboxEntry("总结", ReportedAt) { Permission = Permission.DispatchTasks };
        if (State != EmergencyState.Responding)
            yield break;
        if (WatchPlan.BuildLines(this, ReportedAt).Where(line => line.DueAt is not null).MinBy(line => line.DueAt) is { } sample)
            yield return new InboxEntry("录入监测结果", ReportedAt)
            {
                Permission = Permission.StandDuty,
                Due = sample.DueAt,
                EscalatesWhenDue = true,
            };
        var next = Steps.Where(step => step.DoneAt is null).MinBy(step => step.DueAt);
        yield return new InboxEntry(next is null ? "终止响应" : "完成步骤", ReportedAt)
        {
            Permission = next is null ? Permission.DispatchTasks : Permission.StandDuty,
            Due = next?.DueAt,
            EscalatesWhenDue = next is not null,
        };
    }
}
