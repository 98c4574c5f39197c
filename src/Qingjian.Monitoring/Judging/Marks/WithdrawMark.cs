namespace Qingjian.Monitoring.Judging.Marks;

/// <summary>撤回 by the enterprise.</summary>
internal sealed class WithdrawMark : EntityAction<Mark, ReasonRequest>
{
    public override Task<Refusal?> Guard(Mark entity, Work work) => MarkStateMachine.NotOfOrder(entity);

    public override Task<Refusal?> Execute(Mark entity, ReasonRequest request, Work work)
    {
        work.Say($"撤回标记“{entity.Name}” {entity.Span}").Keep(entity.Kept()).Ends(entity);
        return Task.FromResult<Refusal?>(null);
    }
}
