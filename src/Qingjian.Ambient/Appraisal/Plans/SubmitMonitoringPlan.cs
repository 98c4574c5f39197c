namespace Qingjian.Ambient.Appraisal.Plans;

/// <summary>提交 for approval.</summary>
internal sealed class SubmitMonitoringPlan : EntityAction<MonitoringPlan, EmptyRequest>
{
    public override Task<Refusal?> Guard(MonitoringPlan entity, UnitOfWork work) =>
        Task.FromResult(entity.Lines.Count > 0 ? null : Refusal.Of("monitoring-plan-empty", "方案中尚无点位，请先添加。"));

    public override Task<Refusal?> Execute(MonitoringPlan entity, EmptyRequest request, UnitOfWork work)
    {
        entity.SubmitterId = work.Caller.PersonId;
        return Task.FromResult<Refusal?>(null);
    }
}
