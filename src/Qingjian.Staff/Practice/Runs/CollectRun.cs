namespace Qingjian.Staff.Practice.Runs;

internal sealed class CollectRun : ActOn<SceneRun, Plain>
{
    public override Task<Refusal?> Do(SceneRun thing, Plain ask, Work work)
    {
        thing.Settle(work.Now);
        return Task.FromResult<Refusal?>(null);
    }
}
