using MathNet.Numerics.Statistics;

namespace Qingjian.Ambient.Tracing;

/// <summary>Decides whether a site's values rose, compared with its own past and with other sites. It has no side effects.</summary>
internal static class Rises
{
    /// <summary>Finds the runs of consecutive values that are above what was usual before the run began.</summary>
    public static IEnumerable<(DateTimeOffset From, DateTimeOffset Until)> FindRises(
        List<TracePoint> curve,
        DateTimeOffset since,
        double minRise,
        TracingRules rules
    )
    {
        for (var first = 0; first < curve.Count; first++)
        {
            if (curve[first].At < since || rules.SiteRise.FindUsualBefore(curve, curve[first].At) is not { } usual)
                continue;
            var (threshold, end) = (rules.SiteRise.Threshold(usual, minRise), first);
            while (
                end < curve.Count
                && curve[end].Value > threshold
                && (end == first || (curve[end].At - curve[end - 1].At).TotalHours <= rules.Watching.JoinsHours)
            )
                end++;
            if (end - first < rules.Watching.LeastValues)
                continue;
            yield return (curve[first].At, curve[end - 1].At.AddHours(1));
            first = end - 1;
        }
    }

    /// <summary>Assesses some hours of a site. The site must have a value in at least one of them.</summary>
    public static TraceRise AssessRise(TraceQuestion question, List<TracePoint> curve, IEnumerable<List<TracePoint>> others, double minRise, TracingRules rules)
    {
        var during = curve.Within(question.From, question.Until);
        var peak = during.Max(point => point.Value);
        var highest = $"{question.Factor.Name}最高{Curves.FormatValue(peak)} {question.Factor.Unit}";
        if (rules.SiteRise.FindUsualBefore(curve, question.From) is not { } usual)
            return new(
                RiseExtent.Unknown,
                peak,
                Usual: null,
                Threshold: null,
                during.ConvertAll(point => point.At),
                $"{highest}；此前的数据不足，无法判断是否升高。"
            );
        var threshold = rules.SiteRise.Threshold(usual, minRise);
        var high = during.FindAll(point => point.Value > threshold);
        var siteSummary = $"{highest}，平时为{Curves.FormatValue(usual.Median)}。";
        var (extent, words) =
            high.Count == 0
                ? (RiseExtent.Flat, $"没有达到{Curves.FormatValue(threshold)}的升高线，以下排序仅供参考。")
                : CompareWithOthers(MultipleOfUsual(high, usual), [.. others.Select(OtherSiteMultiple).OfType<double>()], rules.Regional);
        return new(extent, peak, usual.Median, threshold, (high.Count > 0 ? high : during).ConvertAll(point => point.At), siteSummary + words);

        double? OtherSiteMultiple(List<TracePoint> other) =>
            rules.SiteRise.FindUsualBefore(other, question.From) is { } otherUsual
            && other.Within(high[0].At, high[^1].At.AddHours(1)) is { Count: > 0 } otherPoints
                ? MultipleOfUsual(otherPoints, otherUsual)
                : null;

        // The divisor has a minimum, so that a site that usually shows zero does not have an infinite rise.
        double MultipleOfUsual(List<TracePoint> points, Usual level) => points.Average(point => point.Value) / Math.Max(level.Median, minRise / 10);
    }

    private static (RiseExtent, string) CompareWithOthers(double siteMultiple, List<double> others, TracingRules.Region rule)
    {
        if (others.Count < rule.LeastOthers)
            return (RiseExtent.Uncompared, "周边可比站点不足，不能排除区域性升高。");
        var risen = others.Count(times => times >= rule.TimesUsual);
        if (risen < rule.RisenShare * others.Count)
            return (RiseExtent.Local, $"周边{others.Count}个站点{(risen == 0 ? "同期均未升高" : $"中只有{risen}个同期升高")}，来源应在本站附近。");
        var summary = $"周边{others.Count}个站点中有{risen}个同期升高";
        return siteMultiple >= rule.OwnTimes * others.Median()
            ? (RiseExtent.Local, $"{summary}，但本站的升幅远大于周边站点，附近应当另有来源。")
            : (RiseExtent.Regional, $"{summary}，是区域性过程，不宜归于某一家企业。");
    }
}
