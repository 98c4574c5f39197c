namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>退回 by one of the two officers; the unit sends others.</summary>
internal sealed class ReturnTask : EntityAction<FieldTask, ReasonRequest>
{
    public override Task<Refusal?> Guard(FieldTask entity, Work work) => work.Check([TaskRules.OfCrew], (entity, work));

    public override Task<Refusal?> Execute(FieldTask entity, ReasonRequest request, Work work)
    {
        entity.ReturnReason = work.Act.Reason;
        work.Say("退回任务");
        return Task.FromResult<Refusal?>(null);
    }
}
