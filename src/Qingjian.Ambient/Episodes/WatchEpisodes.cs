namespace Qingjian.Ambient.Episodes;

[Job("重污染天气预警到期解除")]
internal sealed class WatchEpisodes(AmbientDb db, Workflow<Episode> workflow) : IRecurringJob
{
    public static readonly TimeSpan Every = TimeSpan.FromMinutes(5);

    public async Task Run(CancellationToken ct)
    {
        var now = db.Now;
        var expiredIds = await db.Episodes.Where(each => each.State == EpisodeState.Running && each.UntilAt <= now).Select(each => each.Id).ToListAsync(ct);
        await workflow.RunOnEach<EndEpisode, ReasonRequest>(
            expiredIds,
            episode => episode.UntilAt <= now ? new(episode.Version, "已到预计解除时间，未延长。") : null,
            ct
        );
    }
}
