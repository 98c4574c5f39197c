namespace Qingjian.Staff.Experts.Invitations;

/// <summary>申明回避: he is not invited to this matter again.</summary>
internal sealed class DeclareConflict : ActOn<ExpertInvitation, Reasoned>
{
    public override Task<Refusal?> Not(ExpertInvitation thing, Work work) => Task.FromResult(thing.NotAnswering(work.Caller));

    public override Task<Refusal?> Do(ExpertInvitation thing, Reasoned ask, Work work)
    {
        work.Say($"专家{thing.ExpertName}申明有利害关系，回避");
        return Task.FromResult<Refusal?>(null);
    }
}
