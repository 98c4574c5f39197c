namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>接受 by one of the two officers.</summary>
internal sealed class AcceptTask(MattersDb db) : ActOn<FieldTask, Plain>
{
    public override async Task<Refusal?> Not(FieldTask thing, Work work)
    {
        if ((thing.NotOfCrew(work.Caller) ?? thing.StepFault(work.Caller)) is { } why)
            return why;
        return (await db.StandingRecusals(thing.EnterpriseId, work.Stop)).Against(thing) is { } recusal
            ? Refusal.Of("officer-recused", $"{recusal.Name}已申报对这家企业回避，请派发人改派。")
            : null;
    }

    public override Task<Refusal?> Do(FieldTask thing, Plain ask, Work work)
    {
        work.Say("接受任务");
        return Task.FromResult<Refusal?>(null);
    }
}
