namespace Qingjian.Staff.Experts.Invitations;

internal sealed class DeclineInvitation : EntityAction<ExpertInvitation, ReasonRequest>
{
    public override Task<Refusal?> Guard(ExpertInvitation entity, Work work) => Task.FromResult(entity.NotAnswering(work.Caller));

    public override Task<Refusal?> Execute(ExpertInvitation entity, ReasonRequest request, Work work)
    {
        work.Say($"专家{entity.ExpertName}谢绝邀请");
        return Task.FromResult<Refusal?>(null);
    }
}
