namespace Qingjian.Judgement.Patterns.Scoring;

/// <summary>Adds the facts that scoring needs to a hit: whether the direction is meaningful, and how near the limit the values were.</summary>
internal static class Circumstances
{
    private const int HoursBefore = 14 * 24;
    private const double HighQuantile = 0.95;

    internal static PatternHit AddTo(PatternHit hit, Course? course, PatternRule rule)
    {
        // pH is limited on both sides.
        if (rule.Scoring is null || course is null or { Factor: Course.Acidity })
            return hit with { Falls = null, FellTo = null };
        if (
            hit is { Falls: true, FellTo: null }
            && Robust.Quantile(course.Between(course.IndexOf(hit.From), course.IndexOf(hit.To)), 0.5) is >= 0 and var level
        )
            hit = hit with { FellTo = Robust.ToStoredDecimal(level) };
        if (course.Series.Limit is not (> 0 and var limit))
            return hit;
        var high = Robust.Quantile(course.Between(course.IndexOf(hit.From) - HoursBefore, course.IndexOf(hit.From)), HighQuantile);
        return high >= 0 ? hit with { Nearness = Robust.ToStoredDecimal(high / (double)limit) } : hit;
    }
}
