namespace Qingjian.Judgement.Patterns;

/// <summary>Range clipping (P26): values pile up at one greatest value, and none lies above it.</summary>
internal static class Ceilings
{
    internal static IEnumerable<PatternHit> FindHits(Course course, int today, PatternRule rule)
    {
        if (rule.Find("P26") is not { } pattern)
            yield break;
        var (values, reach) = (course.Values, pattern.Count("window"));
        for (var at = today; at < values.Length; at++)
        {
            if (!(values[at] > 0))
                continue;
            var (top, first, last) = (values[at], FindFarthestEqual(values, at, -1, reach), FindFarthestEqual(values, at, 1, reach));
            var hoursAtTop = course.Between(first, last + 1).Count(top);
            if (hoursAtTop < pattern.Count("hours"))
                continue;
            at = last;
            var rarity = Rarity(course, first, last, hoursAtTop);
            if (!(rarity >= (double)pattern["rarity"]))
                continue;
            var hit = course.BuildHit(
                pattern,
                first,
                last + 1,
                rarity,
                pattern["rarity"],
                $"{last + 1 - first}小时中有{hoursAtTop}小时恰好等于{course.Format(top)}，没有一小时高于它"
            );
            // One unbroken run may as well be an analyser that stuck at a peak.
            var unbroken = hoursAtTop == Robust.CountKnown(course.Between(first, last + 1));
            yield return unbroken && pattern.Numbers.TryGetValue("unbroken", out var share) ? hit with { Score = hit.Score * share } : hit;
        }
    }

    // The farthest hour of the same value with nothing higher between.
    private static int FindFarthestEqual(double[] values, int from, int step, int reach)
    {
        var found = from;
        for (var at = from + step; at >= 0 && at < values.Length && Math.Abs(at - found) <= reach && !(values[at] > values[from]); at += step)
            if (values[at] == values[from])
                found = at;
        return found;
    }

    private static double Rarity(Course course, int first, int last, int hoursAtTop)
    {
        var (top, step) = (course.Values[first], course.Resolution());
        var before = course.Between(0, first).ToArray();
        // It is not a ceiling if the value is the floor of the series, or merely stays constant between higher values.
        if (!(top > Robust.Quantile(before, 0.1) + step) || (hoursAtTop == last + 1 - first && !IsPeak(course, first, last)))
            return 0;
        var hoursJustBelow = 0;
        foreach (var value in course.Between(first, last + 1))
            hoursJustBelow += value < top && value >= top - 2.001 * step ? 1 : 0;
        // Removes the top value from the history, so that a ceiling lasting for weeks does not count as usual.
        before.AsSpan().Replace(top, double.NaN);
        return Repeats.Rarity(before, top, 0, hoursAtTop - 1 - hoursJustBelow);
    }

    private static bool IsPeak(Course course, int first, int last) =>
        course.Values[first - 1] < course.Values[first] && last + 1 < course.Values.Length && course.Values[last + 1] < course.Values[last];
}
