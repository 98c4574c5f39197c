namespace Qingjian.Cases.Oversight;

/// <summary>退回整改, with a new last day.</summary>
internal sealed class ReturnFinding : EntityAction<OversightFinding, ReturnFinding.Request>
{
    internal sealed record Request(long Version, [FormField("退回理由", MaxLength = 500)] string Reason, [FormField("新的整改期限")] DateOnly MendBy)
        : IRequest,
            IHasReason;

    public override Task<Refusal?> Guard(OversightFinding entity, UnitOfWork work) => Task.FromResult(entity.CheckImpartial(work.Caller));

    public override Task<Refusal?> Execute(OversightFinding entity, Request request, UnitOfWork work)
    {
        if (ConcludeOversight.ValidateDeadline(request.MendBy, work.Today) is { } refusal)
            return Task.FromResult<Refusal?>(refusal);
        (entity.MendBy, entity.ActedAt) = (request.MendBy, work.Now);
        entity.SetDueDay(request.MendBy);
        work.AddHistory($"退回整改，限{BeijingTime.InChinese(request.MendBy)}前完成");
        return Task.FromResult<Refusal?>(null);
    }
}
