namespace Qingjian.Staff.Experts.Invitations;

internal sealed class DeclineInvitation : ActOn<ExpertInvitation, Reasoned>
{
    public override Task<Refusal?> Not(ExpertInvitation thing, Work work) => Task.FromResult(thing.NotAnswering(work.Caller));

    public override Task<Refusal?> Do(ExpertInvitation thing, Reasoned ask, Work work)
    {
        work.Say($"专家{thing.ExpertName}谢绝邀请");
        return Task.FromResult<Refusal?>(null);
    }
}
