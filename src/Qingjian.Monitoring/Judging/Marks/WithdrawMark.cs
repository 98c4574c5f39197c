namespace Qingjian.Monitoring.Judging.Marks;

/// <summary>撤回 by the enterprise.</summary>
internal sealed class WithdrawMark : EntityAction<Mark, ReasonRequest>
{
    public override Task<Refusal?> Guard(Mark entity, UnitOfWork work) => MarkStateMachine.CheckNotOfOrder(entity);

    public override Task<Refusal?> Execute(Mark entity, ReasonRequest request, UnitOfWork work)
    {
        work.AddHistory($"撤回标记“{entity.Name}” {entity.Span}").AddEvidenceDetail(entity.ToEvidence()).EndMark(entity);
        return Task.FromResult<Refusal?>(null);
    }
}
