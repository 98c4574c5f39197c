namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>研判 (统筹调度): priority, alert mode, limit and what to look at.</summary>
internal sealed class TriageTask(TaskRules rules) : EntityAction<FieldTask, TriageTask.Request>
{
    internal sealed record Request(
        long Version,
        [FormField<FieldTask>("优先级", Hint = "紧急、特急缩短每一环节的时限。")] TaskPriority Priority,
        [FormField("战时", Optional = true, Hint = "优先级提高一级，时限再减半；如已经进入战时，解除后自动恢复。")] bool Alert,
        [FormField("办结期限", Optional = true, Hint = "不填则只按各环节时限。")] DateOnly? DueOn,
        [FormField<FieldTask>(Optional = true, Example = "检查重点和需携带的设备")] string? Instruction
    ) : IRequest;

    public override Task<Refusal?> Guard(FieldTask entity, UnitOfWork work) => TaskRules.StepRules.Check((entity, work));

    public override Task<Refusal?> Execute(FieldTask entity, Request request, UnitOfWork work)
    {
        DateTimeOffset? due = request.DueOn is { } last ? BeijingTime.StartOf(last.AddDays(1)) : null;
        if (rules.DueAheadRule("dueOn").CheckNow(due) is { } why)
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
