namespace Qingjian.Matters.Emergencies;

/// <summary>Compares the 应急监测方案 (monitoring plan) with the samples received. The frequency divides time into equal intervals, and each interval needs one
/// sample, taken at any time within it.</summary>
internal static partial class WatchPlan
{
    /// <summary>One factor at one point.</summary>
    /// <param name="DueAt">The end of the interval after the last sampled one; null if no sample is required.</param>
    /// <param name="Missed">The number of intervals that ended without a sample.</param>
    /// <param name="Good">How many of the latest consecutive values were within their limit.</param>
    internal sealed record Line(string Point, string Factor, DateTimeOffset? DueAt, int Missed, int Good);

    public static IReadOnlyList<string> FactorsOf(WatchPoint point) => [.. Between().Split(point.Factors).Where(each => each.Length > 0).Distinct()];

    public static IEnumerable<Line> Of(Emergency entity, DateTimeOffset now) =>
        from point in entity.Points
        from factor in FactorsOf(point).Concat(entity.Values.Where(value => value.Point == point.Name).Select(value => value.Factor)).DistinctBy(UserInput.NameKey)
        select LineOf(entity, point, factor, now);

    /// <summary>Counts all the samples that a point has missed. The count is stored when the point's line of the plan ends.</summary>
    public static int MissedAt(Emergency entity, WatchPoint point, DateTimeOffset now) =>
        point.MissedBefore + FactorsOf(point).Sum(factor => LineOf(entity, point, factor, now).Missed);

    private static Line LineOf(Emergency entity, WatchPoint point, string factor, DateTimeOffset now)
    {
        var values = entity.Values.Where(each => each.Point == point.Name && UserInput.NameKey(each.Factor) == UserInput.NameKey(factor)).ToList();
        var good = values.OrderByDescending(each => each.At).TakeWhile(each => !each.Over && EmergencyLimits.IsJudged(each)).Count();
        if (point is not { EveryHours: { } hours, Since: { } since, Stopped: false } || !FactorsOf(point).Contains(factor))
            return new(point.Name, factor, null, 0, good);
        var every = TimeSpan.FromHours(hours);
        // Times of samples are entered to the minute.
        var taken = values.Where(each => each.At > since.AddMinutes(-1)).Select(each => Math.Max(0, (int)((each.At - since) / every))).ToHashSet();
        var over = Math.Max(0, (int)((now - since) / every));
        return new(point.Name, factor, since + (every * (taken.DefaultIfEmpty(-1).Max() + 2)), over - taken.Count(stretch => stretch < over), good);
    }

    // The comma in 1,2-二氯乙烷 is not a separator.
    [GeneratedRegex(@"[\s、;；]+|[,，](?!\d)|(?<!\d)[,，]")]
    public static partial Regex Between();
}
