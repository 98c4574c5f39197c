namespace Qingjian.Insight.Evaluation.Concluding;

internal enum EvaluationState
{
    [Label("待交办改进", Tone.Near)]
    Concluded,

    [Label("已交办改进", Tone.Good)]
    Assigned,

    [Label("已作废", Tone.Paused)]
    Withdrawn,
}

/// <summary>An evaluation with its conclusion. Its figures are stored in a <see cref="KeptSheet"/> and never change.</summary>
internal sealed class ConcludedEvaluation : IStateful<EvaluationState>
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string Area { get; init; }

    /// <summary>The agency in whose name its paper is issued.</summary>
    public required string Agency { get; init; }
    public required string Title { get; init; }
    public DateOnly FromDay { get; init; }
    public DateOnly ToDay { get; init; }
    public required string Conclusion { get; init; }
    public required string ConcludedBy { get; init; }
    public required string ConcludedByName { get; init; }

    /// <summary>Division code of the office that concluded it.</summary>
    public required string ByDivision { get; init; }
    public DateTimeOffset ConcludedAt { get; init; }
    public EvaluationState State { get; set; }
    public long Version { get; set; }

    /// <summary>Refuses a caller below the office that concluded the evaluation, who may only read it.</summary>
    public Refusal? CheckMayChange(Caller caller) =>
        ByDivision.StartsWith(caller.Division, StringComparison.Ordinal)
            ? null
            : Refusal.OfCaller("evaluation-from-above", "这是上级作出的评估，交办和作废由作出评估的机关办理。");

    public InboxSummary DescribeForInbox() =>
        new(
            "evaluation",
            "效能评估",
            Title,
            ConcludedByName,
            State.InChinese(),
            $"/evaluations/{Id}",
            State == EvaluationState.Concluded
                ? [new InboxEntry("交办改进事项", ConcludedAt) { Permission = Permission.ApproveReports, People = [ConcludedBy] }]
                : []
        );
}

/// <summary>The sheet of a concluded evaluation. It is stored separately, because with a thousand officers it is too large to load for each action.</summary>
internal sealed class KeptSheet : IDivisionScoped
{
    /// <summary>The id of the evaluation.</summary>
    public required string Id { get; init; }
    public required string Division { get; init; }
    public required EvaluationSheet Sheet { get; init; }
}
