namespace Qingjian.Matters.Complaints.Rewards;

/// <summary>批准: the informant finds the pay code beside the reply.</summary>
internal sealed class ApproveReward(RewardLaw law) : EntityAction<Reward, EmptyRequest>
{
    public override Task<Refusal?> Guard(Reward entity, UnitOfWork work) => Task.FromResult(RewardStateMachine.CheckNotProposer(entity, work.Caller));

    public override Task<Refusal?> Execute(Reward entity, EmptyRequest request, UnitOfWork work)
    {
        entity.PayCode = NewId.Make()[..10].ToUpperInvariant();
        entity.ClaimBy = work.Today.AddDays(law.On(work.Today).Body.ClaimDays);
        return Task.FromResult<Refusal?>(null);
    }
}
