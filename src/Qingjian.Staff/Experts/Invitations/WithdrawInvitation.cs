namespace Qingjian.Staff.Experts.Invitations;

internal sealed class WithdrawInvitation : ActOn<ExpertInvitation, Reasoned>
{
    public override Task<Refusal?> Not(ExpertInvitation thing, Work work) => Task.FromResult(thing.NotInviter(work.Caller));

    public override Task<Refusal?> Do(ExpertInvitation thing, Reasoned ask, Work work)
    {
        work.Say($"撤回对专家{thing.ExpertName}的邀请");
        return Task.FromResult<Refusal?>(null);
    }
}
