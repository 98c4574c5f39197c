namespace Qingjian.Matters.Emergencies;

/// <summary>应急监测方案 against what came. A frequency cuts the time into equal stretches, and each wants one sample, whenever within it.</summary>
internal static partial class WatchPlan
{
    /// <summary>One factor at one point.</summary>
    /// <param name="DueAt">End of the stretch after the last one with a sample; null where none is wanted.</param>
    /// <param name="Missed">Stretches that ended without a sample.</param>
    /// <param name="Good">How many of the latest values in a row kept their limit.</param>
    internal sealed record Line(string Point, string Factor, DateTimeOffset? DueAt, int Missed, int Good);

    public static IReadOnlyList<string> FactorsOf(WatchPoint point) => [.. Between().Split(point.Factors).Where(each => each.Length > 0).Distinct()];

    public static IEnumerable<Line> Of(Emergency entity, DateTimeOffset now) =>
        from point in entity.Points
        from factor in FactorsOf(point).Concat(entity.Values.Where(value => value.Point == point.Name).Select(value => value.Factor)).DistinctBy(UserInput.NameKey)
        select LineOf(entity, point, factor, now);

    /// <summary>What a point has missed in all, to be kept when its line of the plan ends.</summary>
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

    // The comma of 1,2-二氯乙烷 parts nothing.
    [GeneratedRegex(@"[\s、;；]+|[,，](?!\d)|(?<!\d)[,，]")]
    public static partial Regex Between();
}
