namespace Qingjian.Cases.Oversight;

/// <summary>退回整改, with a new last day.</summary>
internal sealed class ReturnFinding : ActOn<OversightFinding, ReturnFinding.Request>
{
    internal sealed record Request(long Version, [Asks("退回理由", Most = 500)] string Reason, [Asks("新的整改期限")] DateOnly MendBy) : IAsk, IReasoned;

    public override Task<Refusal?> Not(OversightFinding entity, Work work) => Task.FromResult(entity.Partial(work.Caller));

    public override Task<Refusal?> Do(OversightFinding entity, Request ask, Work work)
    {
        if (ConcludeOversight.UnfitDay(ask.MendBy, work.Today) is { } unfit)
            return Task.FromResult<Refusal?>(unfit);
        (entity.MendBy, entity.ActedAt) = (ask.MendBy, work.Now);
        entity.DueOn(ask.MendBy);
        work.Say($"退回整改，限{BeijingTime.InChinese(ask.MendBy)}前完成");
        return Task.FromResult<Refusal?>(null);
    }
}
