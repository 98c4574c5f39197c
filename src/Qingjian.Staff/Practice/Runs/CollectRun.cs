namespace Qingjian.Staff.Practice.Runs;

internal sealed class CollectRun : ActOn<SceneRun, EmptyRequest>
{
    public override Task<Refusal?> Do(SceneRun entity, EmptyRequest request, Work work)
    {
        entity.Settle(work.Now);
        return Task.FromResult<Refusal?>(null);
    }
}
