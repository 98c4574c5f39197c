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
    public static bool Holds(IEnumerable<RaisedClue> clues, ScoredMatter matter, DateTime now, PatternRule rule) =>
        Standing(clues, now, rule).Count > 0 && Ended(clues, matter, now, rule) is null;

    /// <summary>Why a matter is a clue despite a recent clue, in Chinese; null when it is not, or there is no recent clue. The hits that began after the last
    /// clue must make a clue by themselves. Within the score days they never do, because the visit is still to come and covers the whole outlet.</summary>
    public static string? Ended(IEnumerable<RaisedClue> clues, ScoredMatter matter, DateTime now, PatternRule rule)
    {
        var standing = Standing(clues, now, rule);
        if (standing.Count == 0 || rule.Scoring is null || standing.Max(clue => clue.At) is var last && now < last.AddDays(rule.ScoreDays))
            return null;
        foreach (var fresh in matter.Hits.Where(hit => hit.From >= last).GroupBy(hit => hit.Factor))
        {
            if (ScoreMatters.Of(fresh, now, rule) is not [var own, ..] || !own.IsClue(rule))
                continue;
            var earlier = standing.SelectMany(clue => ScoreMatters.Of(Like(clue, fresh.Key), clue.At, rule)).Where(each => each.Cause == own.Cause).ToList();
            if (earlier.Count == 0)
                return "与上一条线索的因子或者现象不同";
            // Squaring the distance of a score from 1 corresponds to doubling the evidence.
            var left = 1 - earlier.Max(each => each.Score);
            if (1 - own.Score <= left * left || UsualHits.IsDeeper(fresh.Min(hit => hit.FellTo), earlier.SelectMany(each => each.Hits).Min(hit => hit.FellTo)))
                return "比上一条线索严重得多";
        }
        return null;
    }

    private static List<RaisedClue> Standing(IEnumerable<RaisedClue> clues, DateTime now, PatternRule rule) =>
        [.. clues.Where(clue => (now - clue.At).Duration().TotalDays < rule.ClueAgainDays)];

    // A stored hit may have grown since.
    private static IEnumerable<PatternHit> Like(RaisedClue clue, string factor) =>
        clue.Hits.Where(hit => hit.Factor == factor && hit.From < clue.At).Select(hit => hit.To > clue.At ? hit with { To = clue.At } : hit);
}
