namespace Qingjian.Insight.Evaluation.Improving;

internal sealed class ReassignImprovement(IPersonnel personnel, IPostHolders holders) : EntityAction<Improvement, ReassignImprovement.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("责任人")] string OwnerId,
        [FormField("完成期限")] DateOnly DueOn,
        [FormField("理由", MaxLength = 500)] string Reason
    ) : IRequest, IHasReason;

    public override Task<Refusal?> Guard(Improvement entity, UnitOfWork work) => Task.FromResult(entity.CheckMayJudge(work.Caller));

    public override async Task<Refusal?> Execute(Improvement entity, Request request, UnitOfWork work)
    {
        var owner = await personnel.Find(request.OwnerId, work.Cancellation);
        if (await Improvement.ValidateAssignment(owner, entity.Division, request.DueOn, holders, work) is { } unfit)
            return unfit;
        (entity.OwnerId, entity.OwnerName, entity.DueAt) = (owner!.Id, owner.Name, BeijingTime.EndOf(request.DueOn));
        work.AddHistory($"改为由{owner.Name}于{BeijingTime.InChinese(request.DueOn)}前完成");
        return null;
    }
}
