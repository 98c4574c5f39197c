using Qingjian.Insight.Counting;

namespace Qingjian.Insight.Evaluation.Improving;

internal enum ImprovementState
{
    [Label("改进中", Tone.Accent)]
    Assigned,

    [Label("待验收", Tone.Near)]
    Reported,

    [Label("已验收", Tone.Good)]
    Accepted,

    [Label("已撤销", Tone.Paused)]
    Cancelled,
}

/// <summary>The value of a measure, with the area and days that it covers.</summary>
internal sealed record TakenFigure(Extent Extent, CountedCell Cell);

/// <summary>改进事项: a weak spot found by an evaluation, with its owner, its deadline, and the measure that shows whether it was fixed.</summary>
internal sealed class Improvement : IStateful<ImprovementState>
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string Area { get; init; }
    public required string EvaluationId { get; init; }
    public required string EvaluationTitle { get; init; }

    [FormField("薄弱环节")]
    public required string Title { get; init; }

    [FormField("改进要求")]
    public required string Demand { get; init; }

    /// <summary>Key of the measure, as <see cref="Gauges"/> has it.</summary>
    public required string Gauge { get; init; }
    public required string GaugeTitle { get; init; }
    public required string Unit { get; init; }

    [FormField("目标值", Optional = true)]
    public decimal? Target { get; init; }

    /// <summary>The figure in the period of the evaluation.</summary>
    public required TakenFigure Evaluated { get; init; }

    /// <summary>The figure since the evaluation, as it was when the work was accepted.</summary>
    public TakenFigure? Reached { get; set; }
    public required string OwnerId { get; set; }
    public required string OwnerName { get; set; }
    public required string AssignedBy { get; init; }

    /// <summary>Division code of the office that assigned the item; no lower office may judge it.</summary>
    public required string ByDivision { get; init; }
    public DateTimeOffset AssignedAt { get; init; }
    public DateTimeOffset DueAt { get; set; }
    public string Report { get; set; } = "";
    public DateTimeOffset? ReportedAt { get; set; }
    public ImprovementState State { get; set; }
    public long Version { get; set; }

    /// <summary>Why an item of this area cannot be assigned to this owner with this deadline; null if it can.</summary>
    public static async Task<Refusal?> ValidateAssignment(Employee? owner, string division, DateOnly dueOn, IPostHolders holders, UnitOfWork work) =>
        owner is not { Left: false } || !division.StartsWith(DivisionScope.Prefix(owner.Division), StringComparison.Ordinal)
            ? Refusal.OfField("improvement-owner", "ownerId", "请选择管辖该地区的机构的在岗人员。")
        : !(await holders.ListHolders(Permission.ReadReports, work.Cancellation)).ContainsKey(owner.Id)
            ? Refusal.OfField("improvement-no-account", "ownerId", $"{owner.Name}没有能办理改进事项的账号。请另选责任人，或请安全管理员先开通。")
        : dueOn < work.Today || dueOn > work.Today.AddYears(5) ? Refusal.OfField("improvement-due", "dueOn", "完成期限应在今天起的五年之内，请改正。")
        : null;

    /// <summary>Why the caller may not judge this work, or null.</summary>
    public Refusal? CheckMayJudge(Caller caller) =>
        caller.Is(OwnerId) ? Refusal.OfCaller("improvement-own", "责任人不能验收、调整或撤销自己的改进事项，请由其他负责人办理。")
        : ByDivision.StartsWith(caller.Division, StringComparison.Ordinal) ? null
        : Refusal.OfCaller("improvement-from-above", "这是上级交办的改进事项，验收、调整和撤销由交办的机关办理。");

    public InboxSummary DescribeForInbox() => new("improvement", "改进事项", Title, EvaluationTitle, State.InChinese(), $"/improvements/{Id}", InboxEntries());

    private InboxEntry[] InboxEntries() =>
        State switch
        {
            ImprovementState.Assigned =>
            [
                new("报告改进情况", AssignedAt)
                {
                    Permission = Permission.ReadReports,
                    People = [OwnerId],
                    Due = DueAt,
                    EscalatesWhenDue = true,
                },
                new("催办", DueAt)
                {
                    Box = InboxBox.Urged,
                    Permission = Permission.ApproveReports,
                    People = [AssignedBy],
                    Except = [OwnerId],
                    Due = DueAt,
                    ShowsFrom = DueAt,
                },
            ],
            ImprovementState.Reported =>
            [
                new("验收", ReportedAt ?? AssignedAt)
                {
                    Permission = Permission.ApproveReports,
                    Division = ByDivision,
                    Except = [OwnerId],
                },
            ],
            _ => [],
        };
}
