namespace Qingjian.Matters.Complaints.Rewards;

/// <summary>发放 to whoever brings the code.</summary>
internal sealed class PayReward : EntityAction<Reward, PayReward.Request>
{
    internal sealed record Request(long Version, [FormField("领取码", Hint = "由领取人出示，无需询问姓名")] string Code) : IRequest;

    public override Task<Refusal?> Execute(Reward entity, Request request, UnitOfWork work)
    {
        if (CodeText.Normalise(request.Code, out _) != entity.PayCode)
            return Task.FromResult<Refusal?>(Refusal.OfField("reward-code", "code", "领取码不正确，请核对后再输入。"));
        entity.PaidBy = work.Caller.Name;
        return Task.FromResult<Refusal?>(null);
    }
}
