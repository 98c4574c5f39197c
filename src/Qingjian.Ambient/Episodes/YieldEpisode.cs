namespace Qingjian.Ambient.Episodes;

/// <summary>并入上级预警: its orders end where those of the area above begin.</summary>
internal sealed class YieldEpisode : ActOn<Episode, YieldEpisode.Above>
{
    internal sealed record Above(string Number, DateTimeOffset From);

    public override Task<Refusal?> Do(Episode thing, Above ask, Work work)
    {
        thing.HoldUntil(thing.Within(ask.From));
        var over = thing.UntilAt <= work.Now || thing.UntilAt == thing.FromAt;
        if (over)
            thing.State = EpisodeState.Ended;
        work.Say($"自{BeijingTime.ClockOf(thing.UntilAt):yyyy-MM-dd HH:mm}起并入{ask.Number}").Because("此后按上级预警的指令执行。");
        work.Tell(thing.Changed(work, over));
        return Task.FromResult<Refusal?>(null);
    }
}
