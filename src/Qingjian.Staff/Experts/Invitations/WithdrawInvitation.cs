namespace Qingjian.Staff.Experts.Invitations;

internal sealed class WithdrawInvitation : EntityAction<ExpertInvitation, ReasonRequest>
{
    public override Task<Refusal?> Guard(ExpertInvitation entity, UnitOfWork work) => Task.FromResult(entity.CheckIsInviter(work.Caller));

    public override Task<Refusal?> Execute(ExpertInvitation entity, ReasonRequest request, UnitOfWork work)
    {
        work.AddHistory($"撤回对专家{entity.ExpertName}的邀请");
        return Task.FromResult<Refusal?>(null);
    }
}
