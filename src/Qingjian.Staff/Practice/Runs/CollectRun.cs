namespace Qingjian.Staff.Practice.Runs;

internal sealed class CollectRun : ActOn<SceneRun, Plain>
{
    public override Task<Refusal?> Do(SceneRun entity, Plain ask, Work work)
    {
        entity.Settle(work.Now);
        return Task.FromResult<Refusal?>(null);
    }
}
