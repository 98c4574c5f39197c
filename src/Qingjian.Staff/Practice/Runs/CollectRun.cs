namespace Qingjian.Staff.Practice.Runs;

internal sealed class CollectRun : EntityAction<SceneRun, EmptyRequest>
{
    public override Task<Refusal?> Execute(SceneRun entity, EmptyRequest request, UnitOfWork work)
    {
        entity.CalculateScore(work.Now);
        return Task.FromResult<Refusal?>(null);
    }
}
