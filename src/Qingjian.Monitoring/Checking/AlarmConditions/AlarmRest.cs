using Qingjian.Judgement.AlarmConditions;
using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Checking.AlarmConditions;

/// <summary>Decides how long the periodic check may skip a condition of an outlet. Nearly all conditions are quiet nearly always, and evaluating each twice a
/// minute would cost more than all other processing for an outlet.</summary>
internal static class AlarmRest
{
    // An upper limit, to catch changes that no arriving data signal, such as a new logger for the outlet.
    private static readonly TimeSpan MaxRest = TimeSpan.FromMinutes(30);

    /// <summary>The moment before which only an arriving hour or minute value can change the condition's state; null when the next evaluation may change
    /// it.</summary>
    /// <param name="rule">The condition.</param>
    /// <param name="state">The state after this evaluation.</param>
    /// <param name="feed">The data known at this evaluation.</param>
    /// <param name="now">Beijing clock.</param>
    public static DateTime? CalculateRestEnd(AlarmRule rule, AlarmState state, AlarmFeed feed, DateTime now)
    {
        if (state.Level > 0 || state.HoldsSince.Any(since => since is not null))
            return null;
        var until = now + MaxRest;
        foreach (var leaf in rule.Leaves())
        {
            if (leaf.Kind == AlarmTermKind.NoData)
            {
                // Data that arrive meanwhile can only postpone this deadline.
                var due = (feed.FindLastArrival(leaf.Factor, leaf.Period, state.At) ?? state.At).AddMinutes(leaf.Minutes);
                until = due < until ? due : until;
            }
            // Real-time values raise no arrival signal, and a value that waits for those of other factors is handled by the periodic check.
            else if (leaf.Period == AlarmPeriod.Realtime || feed.FindLastArrival(leaf.Factor, leaf.Period, DateTime.MaxValue) > state.At)
                return null;
        }
        return until > now ? until : null;
    }

    /// <summary>Whether a condition can keep resting although values have arrived, because they are older than the time it has already processed. This applies
    /// to nearly all values resent after a lost connection.</summary>
    /// <param name="rule">The condition.</param>
    /// <param name="standing">The condition's state for the outlet.</param>
    /// <param name="newest">Start of the newest value that came, by kind.</param>
    /// <param name="now">The present.</param>
    public static bool CanKeepResting(AlarmRule rule, AlarmStanding? standing, IReadOnlyDictionary<PeriodKind, DateTimeOffset> newest, DateTimeOffset now) =>
        standing?.RestsUntil > now
        && standing.LookedAt <= now
        && rule.Leaves()
            .All(leaf =>
                !newest.TryGetValue(GatherFeed.KindOf(leaf.Period), out var time)
                || (leaf.Kind != AlarmTermKind.NoData && time < GatherFeed.BeginOf(leaf.Period, standing.State.At))
            );
}
