namespace Qingjian.Ambient.Episodes;

/// <summary>解除: ends the episode together with its orders and its alert.</summary>
internal sealed class EndEpisode : EntityAction<Episode, ReasonRequest>
{
    public override Task<Refusal?> Execute(Episode entity, ReasonRequest request, UnitOfWork work)
    {
        entity.EndStageAt(entity.ClampToStage(work.Now));
        work.AddHistory("解除预警").Publish(entity.ToChangedEvent(work, over: true));
        return Task.FromResult<Refusal?>(null);
    }
}
