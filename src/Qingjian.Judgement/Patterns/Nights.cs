namespace Qingjian.Judgement.Patterns;

/// <summary>Night effect (P23): the nights differ from the days for two weeks, and the treatment draws less electricity at night.</summary>
internal static class Nights
{
    internal static IEnumerable<PatternHit> FindHits(FactorSeries series, PatternRule rule)
    {
        if (rule.Find("P23") is not { } pattern || series.Limit is null || series.Hours.Count == 0)
            yield break;
        var from = series.Hours[^1].Start.AddDays(-(double)pattern["days"]).AddHours(1);
        var hours = series.Hours.Where(hour => hour.Start >= from && hour.Value is not null).ToList();
        if (hours.Count < pattern["days"] * 24 * 3 / 4)
            yield break;
        bool IsNight(SeriesHour hour) => hour.Start.Hour >= pattern["night_from"] || hour.Start.Hour < pattern["night_until"];
        var (nights, days) = (
            hours.Where(IsNight).Select(hour => hour.Value!.Value).ToList(),
            hours.Where(hour => !IsNight(hour)).Select(hour => hour.Value!.Value).ToList()
        );
        if (nights.Count < 2 || days.Count < 2)
            yield break;
        var difference = nights.Average() - days.Average();
        var error = Math.Sqrt((double)(Variance(nights) / nights.Count + Variance(days) / days.Count)).ToDecimal();
        if (error == 0 || Math.Abs(difference) <= pattern["errors"] * error)
            yield break;
        // Without meters the pattern cannot be told from a plant that works by day.
        var power = hours.Where(hour => hour.Power is not null).ToList();
        var (nightPower, dayPower) = (
            power.Where(IsNight).Select(hour => hour.Power!.Value).ToList(),
            power.Where(hour => !IsNight(hour)).Select(hour => hour.Power!.Value).ToList()
        );
        if (nightPower.Count == 0 || dayPower.Count == 0 || nightPower.Average() >= (1m - pattern["power_drop"]) * dayPower.Average())
            yield break;
        yield return FindPatterns.Hit(
            pattern,
            series.Factor,
            hours[0].Start,
            hours[^1].Start.AddHours(1),
            Math.Abs(difference) / error,
            pattern["errors"],
            Math.Abs(difference) / error / (2m * pattern["errors"]),
            $"夜间均值{FindPatterns.Format(nights.Average(), 2)}，白天{FindPatterns.Format(days.Average(), 2)}，相差明显超过平时的波动，"
                + $"夜间治理用电只有白天的{FindPatterns.Percent(nightPower.Average() / dayPower.Average())}"
        );
    }

    private static decimal Variance(List<decimal> values)
    {
        var mean = values.Average();
        return values.Sum(value => (value - mean) * (value - mean)) / (values.Count - 1);
    }
}
