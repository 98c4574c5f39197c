namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>How long each step of a task may take, as <c>law/task-steps</c> says.</summary>
internal sealed record TaskSteps(
    IReadOnlyList<int> EscalateAtPercent,
    decimal FactorNormal,
    decimal FactorUrgent,
    decimal FactorCritical,
    decimal FactorAlert,
    IReadOnlyList<TaskStepLimit> Steps
)
{
    /// <summary>Hours before the arrival was registered at which the record of the visit may begin.</summary>
    public int BegunBeforeArrivalHours { get; init; } = 12;

    /// <summary>The hours after the end of an exceeding hour within which a task must be started.</summary>
    public decimal AlarmToTaskHours { get; init; } = 24;

    /// <summary>The days within which another authority must confirm receipt of a clue, and report the result; null for no deadline.</summary>
    public int? TransferReceiptDays { get; init; }
    public int? TransferOutcomeDays { get; init; }

    /// <summary>When the step that began at <paramref name="since"/> is due; null for a state that waits for nothing.</summary>
    public DateTimeOffset? CalculateDue(TaskState state, TaskPriority priority, bool alert, DateTimeOffset since)
    {
        if (FindStep(state) is not { } step)
            return null;
        var factor =
            priority switch
            {
                TaskPriority.Urgent => FactorUrgent,
                TaskPriority.Critical => FactorCritical,
                _ => FactorNormal,
            } * (alert ? FactorAlert : 1m);
        return since + TimeSpan.FromMinutes((double)Math.Max(1m, decimal.Round(step.Hours * 60m * factor)));
    }

    /// <summary>What the state waits for, e.g. 接受; null for an ended task.</summary>
    public string? WaitsFor(TaskState state) => FindStep(state)?.WaitsFor;

    /// <summary>The step that a state waits for; null for an ended task.</summary>
    public TaskStepLimit? FindStep(TaskState state) => Steps.FirstOrDefault(s => string.Equals(s.State, state.ToString(), StringComparison.OrdinalIgnoreCase));
}

/// <param name="State">The state, e.g. dispatched.</param>
/// <param name="WaitsFor">What it waits for, in Chinese.</param>
/// <param name="Hours">Hours of a task of normal priority.</param>
/// <param name="Roles">Of the roles that hold the permission, those that take the step; null for all.</param>
/// <param name="Form">What is filled in before it is taken; null for nothing.</param>
internal sealed record TaskStepLimit(string State, string WaitsFor, decimal Hours, IReadOnlyList<Role>? Roles = null, IReadOnlyList<LawQuestion>? Form = null);
