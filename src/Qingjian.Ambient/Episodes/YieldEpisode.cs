namespace Qingjian.Ambient.Episodes;

/// <summary>并入上级预警: the episode's orders end when the orders of the higher area begin.</summary>
internal sealed class YieldEpisode : EntityAction<Episode, YieldEpisode.Above>
{
    internal sealed record Above(string Number, DateTimeOffset From);

    public override Task<Refusal?> Execute(Episode entity, Above request, UnitOfWork work)
    {
        entity.EndStageAt(entity.ClampToStage(request.From));
        var over = entity.UntilAt <= work.Now || entity.UntilAt == entity.FromAt;
        if (over)
            entity.State = EpisodeState.Ended;
        work.AddHistory($"自{BeijingTime.ClockOf(entity.UntilAt):yyyy-MM-dd HH:mm}起并入{request.Number}").WithReason("此后按上级预警的指令执行。");
        work.Publish(entity.ToChangedEvent(work, over));
        return Task.FromResult<Refusal?>(null);
    }
}
