namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>研判 (统筹调度): priority, alert mode, limit and what to look at.</summary>
internal sealed class TriageTask(TaskRules rules) : EntityAction<FieldTask, TriageTask.Request>
{
    /// <param name="Version">Version the page was shown.</param>
    /// <param name="Priority">normal, urgent or critical; the latter shorten the steps.</param>
    /// <param name="Alert">战时: heavy-pollution alert.</param>
    /// <param name="DueOn">Last Beijing day for the whole task; null if only the steps have deadlines.</param>
    /// <param name="Instruction">What to look at.</param>
    internal sealed record Request(long Version, TaskPriority Priority, bool Alert, DateOnly? DueOn, string? Instruction) : IRequest;

    public override Task<Refusal?> Guard(FieldTask entity, UnitOfWork work) => work.Check(TaskRules.StepRules, (entity, work));

    public override Task<Refusal?> Execute(FieldTask entity, Request request, UnitOfWork work)
    {
        DateTimeOffset? due = request.DueOn is { } last ? BeijingTime.StartOf(last.AddDays(1)) : null;
        if (work.CheckNow([rules.DueAheadRule("dueOn")], due) is { } why)
            return Task.FromResult<Refusal?>(why);
        work.WithReason(request.Instruction);
        // Triage never takes a task out of an alert.
        var alert = request.Alert || entity.Alert;
        (entity.Priority, entity.Alert, entity.TriagedBy, entity.Instruction) = (request.Priority, alert, work.Caller.PersonId, work.Audit.Reason);
        entity.DueAt = due;
        work.AddHistory(
            $"研判任务：{entity.Priority.InChinese()}{(entity.Alert ? "，战时" : "")}{(request.DueOn is { } day ? $"，{BeijingTime.InChinese(day)}前办结" : "")}"
        );
        return Task.FromResult<Refusal?>(null);
    }
}
