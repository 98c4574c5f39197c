using Qingjian.Judgement.Patterns.Daily;

namespace Qingjian.Judgement.Patterns.Scoring;

/// <summary>A clue that an outlet has raised.</summary>
/// <param name="At">When, Beijing clock.</param>
/// <param name="Hits">The hits that the clue was based on.</param>
public sealed record RaisedClue(DateTime At, IReadOnlyList<PatternHit> Hits);

/// <summary>After a clue an outlet raises no other for the days of the rule, unless the evidence is of another kind or graver.</summary>
public static class CluePause
{
    /// <summary>Whether earlier clues hold a matter back.</summary>
    /// <param name="clues">Of the outlet. Those beyond the days of the rule count for nothing.</param>
    /// <param name="matter">The matter as it is now.</param>
    /// <param name="now">Beijing clock.</param>
    /// <param name="rule">The settings in force.</param>
    public static bool IsPaused(IEnumerable<RaisedClue> clues, ScoredMatter matter, DateTime now, PatternRule rule) =>
        ListRecentClues(clues, now, rule).Count > 0 && DescribeException(clues, matter, now, rule) is null;

    /// <summary>Why a matter is a clue despite a recent clue, in Chinese; null when it is not, or there is no recent clue. The hits that began after the last
    /// clue must make a clue by themselves. Within the score days they never do, because the visit is still to come and covers the whole outlet.</summary>
    public static string? DescribeException(IEnumerable<RaisedClue> clues, ScoredMatter matter, DateTime now, PatternRule rule)
    {
        var recentClues = ListRecentClues(clues, now, rule);
        if (recentClues.Count == 0 || rule.Scoring is null || recentClues.Max(clue => clue.At) is var last && now < last.AddDays(rule.ScoreDays))
            return null;
        foreach (var newHits in matter.Hits.Where(hit => hit.From >= last).GroupBy(hit => hit.Factor))
        {
            if (ScoreMatters.Of(newHits, now, rule) is not [var newMatter, ..] || !newMatter.IsClue(rule))
                continue;
            var earlier = recentClues
                .SelectMany(clue => ScoreMatters.Of(HitsWhenRaised(clue, newHits.Key), clue.At, rule))
                .Where(each => each.Cause == newMatter.Cause)
                .ToList();
            if (earlier.Count == 0)
                return "与上一条线索的因子或者现象不同";
            // Squaring the distance of a score from 1 corresponds to doubling the evidence.
            var remainder = 1 - earlier.Max(each => each.Score);
            if (
                1 - newMatter.Score <= remainder * remainder
                || UsualHits.IsDeeper(newHits.Min(hit => hit.FellTo), earlier.SelectMany(each => each.Hits).Min(hit => hit.FellTo))
            )
                return "比上一条线索严重得多";
        }
        return null;
    }

    private static List<RaisedClue> ListRecentClues(IEnumerable<RaisedClue> clues, DateTime now, PatternRule rule) =>
        [.. clues.Where(clue => (now - clue.At).Duration().TotalDays < rule.ClueAgainDays)];

    // A stored hit may have grown since.
    private static IEnumerable<PatternHit> HitsWhenRaised(RaisedClue clue, string factor) =>
        clue.Hits.Where(hit => hit.Factor == factor && hit.From < clue.At).Select(hit => hit.To > clue.At ? hit with { To = clue.At } : hit);
}
