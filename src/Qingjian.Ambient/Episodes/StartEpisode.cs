namespace Qingjian.Ambient.Episodes;

/// <summary>批准启动: the level gives its orders. Nobody is held to hours before he could know of them.</summary>
internal sealed class StartEpisode(Staging staging) : ActOn<Episode, Plain>
{
    public override async Task<Refusal?> Not(Episode thing, Work work) =>
        work.Caller.Is(thing.ProposedById) ? Refusal.Of("episode-own", "自己提请的预警不能自己批准，请由其他负责人办理。")
        : !thing.Recorded && thing.UntilAt <= work.Now ? Refusal.Of("episode-late", "预计解除时间已过，请选择不予启动；仍需预警的，请重新提请。")
        : await staging.Rival(thing, Beginning(thing, work), thing.UntilAt, work.Cancellation) is { } number
            ? Refusal.Of("episode-overlap", $"提请之后，这段时间已经启动了{number}，请选择不予启动。")
        : null;

    public override async Task<Refusal?> Do(Episode thing, Plain ask, Work work)
    {
        await staging.Queue(work.Cancellation);
        if (await Not(thing, work) is { } meanwhile)
            return meanwhile;
        thing.FromAt = Beginning(thing, work);
        var bound = await staging.Begin(thing, thing.Level, thing.FromAt, thing.UntilAt, work.Cancellation);
        var over = thing.UntilAt <= work.Now;
        if (over)
            thing.State = EpisodeState.Ended;
        else if (await staging.TakeOver(thing, work) is { } why)
            return why;
        work.Say($"批准启动{thing.Level.InChinese()}预警，{bound}").Tell(thing.Changed(work, over));
        if (!over)
            thing.TellBound(work);
        return null;
    }

    private static DateTimeOffset Beginning(Episode thing, Work work) => thing.Recorded || thing.FromAt > work.Now ? thing.FromAt : work.Now;
}
