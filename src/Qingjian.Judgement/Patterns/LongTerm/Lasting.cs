using Qingjian.Judgement.Patterns.LearnedModels;

namespace Qingjian.Judgement.Patterns.LongTerm;

/// <summary>The models that gather evidence over several days (P35 to P39). All but P38 learn only from the time before those days, so that a manipulation
/// does not become usual while it lasts.</summary>
internal static class Lasting
{
    internal static IEnumerable<PatternHit> In(IReadOnlyList<Habit> habits, PatternRule rule)
    {
        var hits = new List<PatternHit?>();
        foreach (var habit in habits.Where(habit => habit.Course.IsJudged && Robust.Known(habit.Levels.AsSpan(habit.Today)) > 0))
        {
            var baselines = new Lazy<List<Baseline>>(() => Baseline.Of(habit, habits));
            if (rule.Find("P35") is { } shift)
                hits.Add(baselines.Value.SelectMany(baseline => LastingShift.In(baseline, shift)).MaxBy(hit => hit.Statistic));
            if (rule.Find("P36") is { } nights)
                hits.Add(baselines.Value.SelectMany(baseline => NightDips.In(baseline, nights)).MaxBy(hit => hit.Statistic));
            if (rule.Find("P37") is { } peaks)
                hits.Add(LostPeaks.In(habit, peaks));
            if (rule.Find("P38") is { } copies)
                hits.Add(AlteredCopies.In(habit, copies));
            if (rule.Find("P39") is { } random)
                hits.Add(RandomNumbers.In(habit, random));
        }
        return hits.OfType<PatternHit>();
    }
}
