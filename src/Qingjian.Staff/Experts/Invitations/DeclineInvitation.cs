namespace Qingjian.Staff.Experts.Invitations;

internal sealed class DeclineInvitation : ActOn<ExpertInvitation, ReasonRequest>
{
    public override Task<Refusal?> Not(ExpertInvitation entity, Work work) => Task.FromResult(entity.NotAnswering(work.Caller));

    public override Task<Refusal?> Do(ExpertInvitation entity, ReasonRequest request, Work work)
    {
        work.Say($"专家{entity.ExpertName}谢绝邀请");
        return Task.FromResult<Refusal?>(null);
    }
}
