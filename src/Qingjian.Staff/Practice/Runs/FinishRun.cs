namespace Qingjian.Staff.Practice.Runs;

internal sealed class FinishRun : EntityAction<SceneRun, EmptyRequest>
{
    public override Task<Refusal?> Guard(SceneRun entity, UnitOfWork work) => Task.FromResult(entity.CheckIsPlayer(work.Caller));

    public override Task<Refusal?> Execute(SceneRun entity, EmptyRequest request, UnitOfWork work)
    {
        entity.CalculateScore(work.Now);
        return Task.FromResult<Refusal?>(null);
    }
}
