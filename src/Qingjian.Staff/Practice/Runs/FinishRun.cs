namespace Qingjian.Staff.Practice.Runs;

internal sealed class FinishRun : ActOn<SceneRun, Plain>
{
    public override Task<Refusal?> Not(SceneRun entity, Work work) => Task.FromResult(entity.NotPlayer(work.Caller));

    public override Task<Refusal?> Do(SceneRun entity, Plain ask, Work work)
    {
        entity.Settle(work.Now);
        return Task.FromResult<Refusal?>(null);
    }
}
