namespace Qingjian.Judgement.Patterns;

/// <summary>Water that has left its own temperature and stays at that of a room while the outlet discharges (P20): the probe may stand in a bottle.</summary>
internal static class RoomTemperature
{
    private const int Day = 24,
        UsualDays = 14,
        MinHours = 3 * Day;

    internal static IEnumerable<PatternHit> FindHits(IReadOnlyList<Course> courses, DateTime from, PatternRule rule)
    {
        var pattern = rule.Patterns["P20"];
        if (
            !pattern.Numbers.TryGetValue("room_apart", out var needed)
            || courses.FirstOrDefault(each => each.Factor == Course.WaterTemperature) is not { } water
        )
            yield break;
        foreach (var at in water.Days(from).Select(water.IndexOf))
        {
            var (day, before) = (water.Between(at, at + Day).ToArray(), water.Between(at - UsualDays * Day, at).ToArray());
            // Standing water takes the ambient temperature naturally; the course has no values for those hours.
            if (Robust.CountKnown(day) < Day * 3 / 4 || Robust.CountKnown(before) < MinHours)
                continue;
            var (low, high, usual) = (Robust.Quantile(day, 0), Robust.Quantile(day, 1), Robust.Median(before));
            var distance = Math.Max(low - usual, usual - high);
            if (low < (double)pattern["room_low"] || high > (double)pattern["room_high"] || high - low > (double)pattern["room_range"])
                continue;
            // A seasonal change takes weeks, whereas moving the probe into a bottle causes a jump within hours.
            bool HasJump(int hour) => Math.Abs(Robust.Median(water.Values, hour, hour + Day) - Robust.Median(water.Values, hour - Day, hour)) >= (double)needed;
            if (distance >= (double)needed && Enumerable.Range(0, UsualDays + 1).Any(back => HasJump(at - back * Day / 2)))
                yield return water.BuildHit(
                    pattern,
                    at,
                    at + day.Length,
                    distance,
                    needed,
                    $"水温全天停在{water.Format(low)}至{water.Format(high)}℃，接近室温，此前一般为{water.Format(usual)}℃"
                );
        }
    }
}
