using Qingjian.Judgement.Patterns.LongTerm;

namespace Qingjian.Judgement.Patterns.LearnedModels;

/// <summary>The models that learn what is usual for an outlet from its own past. Each day is judged with the data known at its end, by models trained on the
/// earlier days, so one run over many days finds what the nightly runs found. Nothing is stored between runs.</summary>
internal static class Learned
{
    internal static IEnumerable<PatternHit> In(IReadOnlyList<Course> courses, DateTime from, PatternRule rule)
    {
        if (rule.Learning is not { } learning || courses.Count == 0)
            return [];
        var hits = new List<PatternHit>();
        foreach (var day in courses[0].Days(from))
        {
            foreach (var known in courses.Where(course => course.IsJudged).Select(course => course.Until(day, learning.Days)))
                hits.AddRange(Ceilings.In(known, known.At(day), rule));
            var habits = Habit.Of(courses, day, learning);
            var relations = habits.Where(habit => habit.Course.IsJudged).ToDictionary(habit => habit, habit => new Relation(habit, habits));
            var forecasts = relations.Keys.Select(habit => new Forecast(habit, habits)).ToList();
            foreach (var forecast in forecasts)
            {
                var (habit, relation) = (forecast.Habit, relations[forecast.Habit]);
                hits.AddRange(Outliers.In(forecast, rule));
                hits.AddRange(Departures.In(relation, relations, rule));
                hits.AddRange(ChangePoints.In(forecast, relation, rule));
                hits.AddRange(Lows.In(habit, rule));
                hits.AddRange(Smoothness.In(habit, rule));
            }
            hits.AddRange(OutOfStep.In(forecasts, relations, rule));
            hits.AddRange(Lasting.In(habits, rule));
        }
        return FindPatterns.Joined(hits);
    }
}
