namespace Qingjian.Staff.Experts.Invitations;

/// <summary>申明回避: the expert declares an interest and cannot be invited to this matter again.</summary>
internal sealed class DeclareConflict : EntityAction<ExpertInvitation, ReasonRequest>
{
    public override Task<Refusal?> Guard(ExpertInvitation entity, UnitOfWork work) => Task.FromResult(entity.CheckMayAnswer(work.Caller));

    public override Task<Refusal?> Execute(ExpertInvitation entity, ReasonRequest request, UnitOfWork work)
    {
        work.AddHistory($"专家{entity.ExpertName}申明有利害关系，回避");
        return Task.FromResult<Refusal?>(null);
    }
}
