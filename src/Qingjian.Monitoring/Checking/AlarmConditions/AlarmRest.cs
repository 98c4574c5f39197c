using Qingjian.Judgement.AlarmConditions;
using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Checking.AlarmConditions;

/// <summary>How long the clock may pass over a condition of an outlet. Nearly all are quiet nearly always, and a look at each of them twice a minute would
/// cost more than everything else that is done for an outlet.</summary>
internal static class AlarmRest
{
    // For what no arrival tells of, such as another logger for the outlet.
    private static readonly TimeSpan Longest = TimeSpan.FromMinutes(30);

    /// <summary>The moment before which only an arriving hour or minute value can move the condition; null when the next look may.</summary>
    /// <param name="rule">The condition.</param>
    /// <param name="state">Where it stands after this look.</param>
    /// <param name="feed">What was known at this look.</param>
    /// <param name="now">Beijing clock.</param>
    public static DateTime? Until(AlarmRule rule, AlarmState state, AlarmFeed feed, DateTime now)
    {
        if (state.Level > 0 || state.HoldsSince.Any(since => since is not null))
            return null;
        var until = now + Longest;
        foreach (var leaf in rule.Leaves())
        {
            if (leaf.Kind == AlarmTermKind.NoData)
            {
                // Whatever comes meanwhile only puts it off.
                var due = (feed.LastCame(leaf.Factor, leaf.Period, state.At) ?? state.At).AddMinutes(leaf.Minutes);
                until = due < until ? due : until;
            }
            // Nobody tells of momentary values; and a value that waits for those of other factors is taken up by the clock.
            else if (leaf.Period == AlarmPeriod.Realtime || feed.LastCame(leaf.Factor, leaf.Period, DateTime.MaxValue) > state.At)
                return null;
        }
        return until > now ? until : null;
    }

    /// <summary>Whether a condition rests on although values have come, because they are of a time that it has left behind. So are nearly all that flow
    /// back after a cut line.</summary>
    /// <param name="rule">The condition.</param>
    /// <param name="standing">Where it stands.</param>
    /// <param name="newest">Start of the newest value that came, by kind.</param>
    /// <param name="now">The present.</param>
    public static bool Outlasts(AlarmRule rule, AlarmStanding? standing, IReadOnlyDictionary<PeriodKind, DateTimeOffset> newest, DateTimeOffset now) =>
        standing?.RestsUntil > now
        && standing.LookedAt <= now
        && rule.Leaves()
            .All(leaf =>
                !newest.TryGetValue(GatherFeed.KindOf(leaf.Period), out var time)
                || (leaf.Kind != AlarmTermKind.NoData && time < GatherFeed.BeginOf(leaf.Period, standing.State.At))
            );
}
