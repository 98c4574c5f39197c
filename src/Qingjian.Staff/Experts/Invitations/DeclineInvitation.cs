namespace Qingjian.Staff.Experts.Invitations;

internal sealed class DeclineInvitation : ActOn<ExpertInvitation, Reasoned>
{
    public override Task<Refusal?> Not(ExpertInvitation entity, Work work) => Task.FromResult(entity.NotAnswering(work.Caller));

    public override Task<Refusal?> Do(ExpertInvitation entity, Reasoned ask, Work work)
    {
        work.Say($"专家{entity.ExpertName}谢绝邀请");
        return Task.FromResult<Refusal?>(null);
    }
}
