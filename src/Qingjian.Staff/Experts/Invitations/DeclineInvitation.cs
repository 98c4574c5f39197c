namespace Qingjian.Staff.Experts.Invitations;

internal sealed class DeclineInvitation : EntityAction<ExpertInvitation, ReasonRequest>
{
    public override Task<Refusal?> Guard(ExpertInvitation entity, UnitOfWork work) => Task.FromResult(entity.CheckMayAnswer(work.Caller));

    public override Task<Refusal?> Execute(ExpertInvitation entity, ReasonRequest request, UnitOfWork work)
    {
        work.AddHistory($"专家{entity.ExpertName}谢绝邀请");
        return Task.FromResult<Refusal?>(null);
    }
}
