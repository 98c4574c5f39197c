namespace Qingjian.Staff.Experts.Invitations;

/// <summary>接受邀请: only together with the declaration that he has no interest in the matter.</summary>
internal sealed class AcceptInvitation : EntityAction<ExpertInvitation, AcceptInvitation.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("声明没有利害关系", Hint = "专家与当事人没有亲属、任职、投资关系，也没有为其提供过与此事有关的咨询、评价、运维或代理服务。")] bool Impartial
    ) : IRequest;

    public override Task<Refusal?> Guard(ExpertInvitation entity, UnitOfWork work) => Task.FromResult(entity.CheckMayAnswer(work.Caller));

    public override Task<Refusal?> Execute(ExpertInvitation entity, Request request, UnitOfWork work)
    {
        work.AddHistory($"专家{entity.ExpertName}接受邀请，声明没有利害关系");
        return Task.FromResult(
            request.Impartial ? null : Refusal.OfField("invitation-impartial", "impartial", "接受邀请须作出该项声明；如有利害关系，请申明回避。")
        );
    }
}
