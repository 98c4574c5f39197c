namespace Qingjian.Matters.Complaints.Rewards;

/// <summary>Ends rewards that nobody fetched in time.</summary>
[Job("举报奖励逾期未领")]
internal sealed class LapseRewards(MattersDb db, Workflow<Reward> workflow) : IRecurringJob
{
    public async Task Run(CancellationToken ct)
    {
        var today = db.Today;
        var late = await db.Set<Reward>().Where(each => each.State == RewardState.Approved && each.ClaimBy < today).Select(each => each.Id).ToListAsync(ct);
        await workflow.RunOnEach<StateChange<Reward, EmptyRequest>, EmptyRequest>(late, each => new EmptyRequest(each.Version), ct);
    }
}
