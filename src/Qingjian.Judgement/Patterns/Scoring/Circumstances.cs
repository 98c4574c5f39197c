namespace Qingjian.Judgement.Patterns.Scoring;

/// <summary>Adds the facts that scoring needs to a hit: whether the direction is meaningful, and how near the limit the values were.</summary>
internal static class Circumstances
{
    private const int HoursBefore = 14 * 24;
    private const double High = 0.95;

    internal static PatternHit Of(PatternHit hit, Course? course, PatternRule rule)
    {
        // pH is limited on both sides.
        if (rule.Scoring is null || course is null or { Factor: Course.Acidity })
            return hit with { Falls = null, FellTo = null };
        if (hit is { Falls: true, FellTo: null } && Robust.Quantile(course.Between(course.At(hit.From), course.At(hit.To)), 0.5) is >= 0 and var level)
            hit = hit with { FellTo = Robust.Kept(level) };
        if (course.Series.Limit is not (> 0 and var limit))
            return hit;
        var high = Robust.Quantile(course.Between(course.At(hit.From) - HoursBefore, course.At(hit.From)), High);
        return high >= 0 ? hit with { Nearness = Robust.Kept(high / (double)limit) } : hit;
    }
}
