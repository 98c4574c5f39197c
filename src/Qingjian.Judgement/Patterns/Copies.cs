namespace Qingjian.Judgement.Patterns;

/// <summary>Repeated segments (P13): a sequence of hours that equals another one of the last days, rounded to the last decimal.</summary>
internal static class Copies
{
    internal const string Code = "P13";

    internal static IEnumerable<PatternHit> FindHits(FactorSeries series, DateTime from, PatternRule rule)
    {
        var pattern = rule.Patterns[Code];
        var (hours, length) = (series.Hours, pattern.Count("hours"));
        if (series.LastDecimal <= 0)
            yield break;
        var steps = hours.Select(hour => hour.Value is { } value ? (double)Math.Round(value / series.LastDecimal) : double.NaN).ToArray();
        bool IsContiguous(int at) => hours[at + length - 1].Start == hours[at].Start.AddHours(length - 1);
        for (var at = FindPatterns.FirstIndexFrom(series, from.AddHours(-length)); at + length <= hours.Count; at++)
        {
            if (!IsContiguous(at) || !IsVaried(steps[at..(at + length)], pattern.Count("distinct")))
                continue;
            var before = at - 1;
            while (before >= 0 && !(steps[before] == steps[at] && steps.AsSpan(before, length).SequenceEqual(steps.AsSpan(at, length)) && IsContiguous(before)))
                before--;
            if (before < 0 || before + length > at || hours[at].Start - hours[before].Start > TimeSpan.FromDays((double)pattern["days"]))
                continue;
            var count = length;
            while (at + count < hours.Count && before + count < at && steps[at + count] == steps[before + count])
                count++;
            yield return FindPatterns.Hit(
                pattern,
                series,
                at,
                count,
                count,
                length,
                count / (2m * length),
                $"连续{count}个小时值与{hours[before].Start:yyyy-MM-dd HH}时起的数据逐一相同"
            );
            at += count - 1;
        }
    }

    /// <summary>A copied stretch shows in every factor, each with its own start and end. Touching hits of several factors are merged into one.</summary>
    internal static IEnumerable<PatternHit> MergeAcrossFactors(List<PatternHit> hits) =>
        FindPatterns
            .MergeTouching(hits.Select(hit => hit with { Factor = "" }))
            .SelectMany(stretch =>
            {
                var within = hits.FindAll(hit => hit.From >= stretch.From && hit.To <= stretch.To);
                var factors = within.DistinctBy(hit => hit.Factor).Count();
                return factors == 1 ? within : [stretch with { Say = $"{stretch.Say}（{factors}个因子）", Nearness = within.Max(hit => hit.Nearness) }];
            });

    private static bool IsVaried(double[] steps, int distinct) => !Array.Exists(steps, double.IsNaN) && steps.Distinct().Count() >= distinct;
}
