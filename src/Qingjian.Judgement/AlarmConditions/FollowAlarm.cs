using System.Globalization;
using Qingjian.Judgement.Deadlines;

namespace Qingjian.Judgement.AlarmConditions;

/// <summary>Follows one condition of one outlet through time. It uses no clock and no storage: the same data give the same steps however the time is split into
/// runs, so a program that stopped and started again loses and duplicates nothing.</summary>
public static class FollowAlarm
{
    /// <summary>Advances a state to a moment, and returns the new state with the events on the way.</summary>
    /// <param name="rule">The condition.</param>
    /// <param name="state">The current state.</param>
    /// <param name="feed">What is known of the outlet, at least from the state to the moment.</param>
    /// <param name="until">Up to here, Beijing clock; nothing happens when it is not after the state.</param>
    /// <param name="calendar">For schedules that depend on workdays.</param>
    public static (AlarmState State, IReadOnlyList<AlarmEvent> Events) Advance(
        AlarmRule rule,
        AlarmState state,
        AlarmFeed feed,
        DateTime until,
        WorkCalendar calendar
    )
    {
        ArgumentNullException.ThrowIfNull(rule);
        ArgumentNullException.ThrowIfNull(state);
        ArgumentNullException.ThrowIfNull(feed);
        var events = new List<AlarmEvent>();
        if (until <= state.At)
            return (state, events);
        var changePoints = ListChangePoints(rule, feed, state.At, until);
        for (var at = 0; at < changePoints.Count - 1; at++)
        {
            var watched = rule.Schedule?.IsActiveAt(changePoints[at], calendar) ?? true;
            state = EvaluateLevels(rule, state, feed, changePoints[at], watched);
            while (FindNextEvent(rule, state, watched) is { } next && next.Due <= changePoints[at + 1])
            {
                // A step that fell due while a lower step was still waiting happens together with that step.
                var when = new[] { next.Due, changePoints[at], state.LastAt ?? default }.Max();
                state = ApplyEvent(state, next.Kind, when);
                events.Add(new(next.Kind, when, state.Level, DescribeEvent(rule, state, feed, changePoints[at], next.Kind, when)));
                if (next.Kind is AlarmEventKind.Raised or AlarmEventKind.Again)
                    state = state with { Say = events[^1].Say };
            }
        }
        return (state with { At = until }, events);
    }

    // The moments at which the condition's inputs may change. Between two adjacent moments nothing changes.
    private static List<DateTime> ListChangePoints(AlarmRule rule, AlarmFeed feed, DateTime from, DateTime until)
    {
        var changePoints = new SortedSet<DateTime> { from, until };
        foreach (var point in rule.Leaves().SelectMany(leaf => feed.ListChangePoints(leaf, from, until)))
            AddIfInRange(point);
        if (rule.Schedule is { } schedule)
            for (var day = DateOnly.FromDateTime(from); day <= DateOnly.FromDateTime(until); day = day.AddDays(1))
                foreach (var point in schedule.ListChangePoints(day))
                    AddIfInRange(point);
        return [.. changePoints];

        void AddIfInRange(DateTime point)
        {
            if (point > from && point < until)
                changePoints.Add(point);
        }
    }

    private static AlarmState EvaluateLevels(AlarmRule rule, AlarmState state, AlarmFeed feed, DateTime at, bool watched)
    {
        var (holds, gone) = (new DateTime?[rule.Levels.Count], new DateTime?[rule.Levels.Count]);
        for (var level = 0; level < rule.Levels.Count; level++)
        {
            var when = rule.Levels[level].When;
            if (watched && AlarmTruth.Evaluate(when, feed, at, raised: false) == true)
                holds[level] = GetSince(state.HoldsSince, level) ?? at;
            if (AlarmTruth.Evaluate(when, feed, at, raised: true) == false)
                gone[level] = GetSince(state.GoneSince, level) ?? at;
        }
        return state with { HoldsSince = holds, GoneSince = gone };

        static DateTime? GetSince(IReadOnlyList<DateTime?> since, int level) => level < since.Count ? since[level] : null;
    }

    // The next event and its time if nothing changes. Of two simultaneous events, the step down comes first.
    private static (AlarmEventKind Kind, DateTime Due)? FindNextEvent(AlarmRule rule, AlarmState state, bool watched)
    {
        (AlarmEventKind Kind, DateTime Due)? next = null;
        if (state.Level > 0 && state.GoneSince[state.Level - 1] is { } gone)
            next = (state.Level == 1 ? AlarmEventKind.Cleared : AlarmEventKind.Lowered, gone.AddMinutes(rule.Levels[state.Level - 1].ClearMinutes));
        if (
            state.Level < rule.Levels.Count
            && state.HoldsSince[state.Level] is { } since
            && since.AddMinutes(rule.Levels[state.Level].HoldMinutes) is var raiseAt
            && !(next?.Due <= raiseAt)
        )
            next = (AlarmEventKind.Raised, raiseAt);
        if (
            state.Level > 0
            && watched
            && rule.Repeat is { } repeat
            && state.Repeats < repeat.Most
            && state.GoneSince[state.Level - 1] is null
            && state.LastAt is { } last
            && last.AddMinutes(repeat.EveryMinutes) is var repeatAt
            && !(next?.Due <= repeatAt)
        )
            next = (AlarmEventKind.Again, repeatAt);
        return next;
    }

    private static AlarmState ApplyEvent(AlarmState state, AlarmEventKind kind, DateTime at) =>
        kind switch
        {
            AlarmEventKind.Raised => state with { Level = state.Level + 1, RaisedAt = state.RaisedAt ?? at, LastAt = at, Repeats = 0 },
            AlarmEventKind.Again => state with { LastAt = at, Repeats = state.Repeats + 1 },
            AlarmEventKind.Lowered => state with { Level = state.Level - 1, LastAt = at, Repeats = 0 },
            _ => state with { Level = 0, RaisedAt = null, LastAt = null, Repeats = 0, Say = "" },
        };

    private static string DescribeEvent(AlarmRule rule, AlarmState state, AlarmFeed feed, DateTime from, AlarmEventKind kind, DateTime at)
    {
        if (kind == AlarmEventKind.Cleared)
            return "已不满足报警条件，解除";
        var level = rule.Levels[state.Level - 1];
        if (kind == AlarmEventKind.Lowered)
            return $"已不满足{rule.Levels[state.Level].Name}条件，降为{level.Name}";
        var text = AlarmTruth.DescribeCauses(level.When, feed, from);
        if (text.Length == 0)
            text = "仍在解除值以内，未解除";
        if (state.HoldsSince[state.Level - 1] is { } since && at - since is { TotalMinutes: >= 1 } lasted)
            text += $"，已持续{((int)lasted.TotalMinutes).ToString(CultureInfo.InvariantCulture)}分钟";
        return kind == AlarmEventKind.Again ? $"{text}（第{state.Repeats}次重复）" : text;
    }
}
