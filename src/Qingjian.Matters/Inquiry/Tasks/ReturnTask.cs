namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>退回 by one of the two officers; the unit sends others.</summary>
internal sealed class ReturnTask : ActOn<FieldTask, Reasoned>
{
    public override Task<Refusal?> Not(FieldTask thing, Work work) => work.Check([TaskRules.OfCrew], (thing, work));

    public override Task<Refusal?> Do(FieldTask thing, Reasoned ask, Work work)
    {
        thing.ReturnReason = work.Act.Reason;
        work.Say("退回任务");
        return Task.FromResult<Refusal?>(null);
    }
}
