namespace Qingjian.Staff.Practice.Runs;

internal sealed class FinishRun : ActOn<SceneRun, Plain>
{
    public override Task<Refusal?> Not(SceneRun thing, Work work) => Task.FromResult(thing.NotPlayer(work.Caller));

    public override Task<Refusal?> Do(SceneRun thing, Plain ask, Work work)
    {
        thing.Settle(work.Now);
        return Task.FromResult<Refusal?>(null);
    }
}
