namespace Qingjian.Matters.Complaints.Rewards;

/// <summary>批准: the informant finds the pay code beside the reply.</summary>
internal sealed class ApproveReward(RewardLaw law) : ActOn<Reward, Plain>
{
    public override Task<Refusal?> Not(Reward thing, Work work) => Task.FromResult(RewardLife.NotHis(thing, work.Caller));

    public override Task<Refusal?> Do(Reward thing, Plain ask, Work work)
    {
        thing.PayCode = NewId.Make()[..10].ToUpperInvariant();
        thing.ClaimBy = work.Today.AddDays(law.On(work.Today).Body.ClaimDays);
        return Task.FromResult<Refusal?>(null);
    }
}
