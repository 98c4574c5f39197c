using Qingjian.Judgement.Patterns;
using Qingjian.Judgement.Patterns.Scoring;

namespace Qingjian.Bench.Detection;

/// <summary>What the nightly checks of one outlet found on successive days.</summary>
internal sealed record CheckedDays(int First, IReadOnlyList<IReadOnlyList<PatternHit>> Hits)
{
    public static CheckedDays Of(Outlet outlet, int first, int until, PatternRule rule) =>
        new(first, [.. Enumerable.Range(first, until - first).Select(day => outlet.HitsOf(day, rule))]);

    /// <summary>These days up to the first of the others, and then the others.</summary>
    public CheckedDays Then(CheckedDays later) => new(First, [.. Hits.Take(later.First - First), .. later.Hits]);

    /// <summary>These days with some of them replaced.</summary>
    public CheckedDays With(CheckedDays some) => new(First, [.. Then(some).Hits, .. Hits.Skip(some.First - First + some.Hits.Count)]);

    /// <summary>The findings that count after each day. Hits that touch grow into one, as the program stores them.</summary>
    public IEnumerable<(int Day, DateTime Now, IReadOnlyList<PatternHit> Findings)> Findings(PatternRule rule)
    {
        IReadOnlyList<PatternHit> findings = [];
        foreach (var (at, hits) in Hits.Index())
        {
            var now = Outlet.Origin.AddDays(First + at + 1).AddHours(2);
            findings = FindPatterns.MergeTouching(findings.Where(hit => hit.To > now.AddDays(-rule.ScoreDays)).Concat(hits));
            yield return (First + at, now, findings);
        }
    }

    /// <summary>The days after which a clue is raised, for any threshold. After a clue the outlet pauses as the program does.</summary>
    public Func<decimal, List<int>> Clues(PatternRule rule)
    {
        var matters = Findings(rule).Select(night => (night.Day, night.Now, All: ScoreMatters.Of(night.Findings, night.Now, rule))).ToList();
        return threshold =>
        {
            var (tuned, days, raised) = (rule with { ClueFrom = threshold }, new List<int>(), new List<RaisedClue>());
            foreach (var (day, now, all) in matters)
                if (all.FirstOrDefault(matter => matter.IsClue(tuned) && !CluePause.IsPaused(raised, matter, now, tuned)) is { } free)
                {
                    days.Add(day);
                    raised.Add(new(now, free.Hits));
                }
            return days;
        };
    }
}
