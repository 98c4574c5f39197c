namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>督促: the history records how much of its time limit the task's current step has used up.</summary>
internal sealed class EscalateTask : EntityAction<FieldTask, EscalateTask.Escalation>
{
    /// <param name="Percent">Mark reached: 80, 100 or 150 per cent of the time.</param>
    internal sealed record Escalation(int Percent);

    public override Task<Refusal?> Execute(FieldTask entity, Escalation request, UnitOfWork work)
    {
        entity.Escalated = request.Percent;
        var notice =
            request.Percent < 100 ? $"已用 {request.Percent}% 时限，请尽快办理"
            : request.Percent == 100 ? "已到时限"
            : $"已超时限至 {request.Percent}%，报上级督促";
        work.AddHistory($"“{entity.State.InChinese()}”环节{notice}");
        return Task.FromResult<Refusal?>(null);
    }
}
