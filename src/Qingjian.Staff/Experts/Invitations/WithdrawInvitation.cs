namespace Qingjian.Staff.Experts.Invitations;

internal sealed class WithdrawInvitation : ActOn<ExpertInvitation, ReasonRequest>
{
    public override Task<Refusal?> Not(ExpertInvitation entity, Work work) => Task.FromResult(entity.NotInviter(work.Caller));

    public override Task<Refusal?> Do(ExpertInvitation entity, ReasonRequest request, Work work)
    {
        work.Say($"撤回对专家{entity.ExpertName}的邀请");
        return Task.FromResult<Refusal?>(null);
    }
}
