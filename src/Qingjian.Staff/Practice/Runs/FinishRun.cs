namespace Qingjian.Staff.Practice.Runs;

internal sealed class FinishRun : ActOn<SceneRun, EmptyRequest>
{
    public override Task<Refusal?> Not(SceneRun entity, Work work) => Task.FromResult(entity.NotPlayer(work.Caller));

    public override Task<Refusal?> Do(SceneRun entity, EmptyRequest request, Work work)
    {
        entity.Settle(work.Now);
        return Task.FromResult<Refusal?>(null);
    }
}
