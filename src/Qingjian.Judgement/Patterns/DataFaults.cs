using Qingjian.Judgement.Exceedance;

namespace Qingjian.Judgement.Patterns;

/// <summary>Faults that single hours show (D01 to D26). Successive hours with the same fault are one hit that names the worst of them.</summary>
internal static class DataFaults
{
    private const string Oxygen = "a19001",
        WaterFlow = "w00000",
        GasFlow = "a00000";

    private sealed record HourFault(decimal Statistic, decimal Threshold, string Say, decimal Score = 0.5m);

    internal static IEnumerable<PatternHit> FindHits(FactorSeries series, DateTime since, PatternRule rule) =>
        ScanHours(series, since, rule.Find("D01"), (_, hour) =>
                hour is { Suspect: true, Measured: { } value } ? new(value, 0m, $"数值{Format(value)}超出物理上可能的范围") : null
            )
            .Concat(
                ScanHours(series, since, rule.Find("D02"), (check, hour) =>
                    hour.Delay is { } delay && delay.TotalHours.ToDecimal() > check["hours"]
                        ? new(
                            Math.Round(delay.TotalHours.ToDecimal(), 1),
                            check["hours"],
                            $"数据在{Format(Math.Round(delay.TotalHours.ToDecimal(), 1))}小时后才补传",
                            0.3m
                        )
                        : null
                )
            )
            .Concat(
                ScanHours(series, since, rule.Find("D03"), (check, hour) =>
                    hour is { Earlier: { } earlier, Value: { } now } && earlier != now && RelativeDifference(now, earlier) > check["differs"]
                        ? new(RelativeDifference(now, earlier), check["differs"], $"同一小时先报{Format(earlier)}，后改为{Format(now)}")
                        : null
                )
            )
            .Concat(ScanHours(series, since, rule.Find("D05"), (_, hour) => hour.Measured is { } mean
                    && (
                        hour.Min > mean ? hour.Min
                        : hour.Max < mean ? hour.Max
                        : null
                    )
                        is { } bound
                        ? new(mean, bound, $"均值{Format(mean)}不在最小值{FormatOrMissing(hour.Min)}与最大值{FormatOrMissing(hour.Max)}之间", 1m)
                        : null))
            .Concat(
                ScanHours(series, since, rule.Find("D06"), (_, hour) =>
                    hour.Received && !FlagMeaning.Letters.Contains(hour.Flag, StringComparison.Ordinal)
                        ? new(hour.Flag, 0m, $"数据标记“{hour.FlagText ?? hour.Flag.ToString()}”不在标准之内")
                        : null
                )
            )
            .Concat(
                ScanHours(series, since, rule.Find("D07"), (_, hour) =>
                    hour is { Received: true, Flag: 'S', Measured: { } value } ? new(value, 0m, $"数值{Format(value)}为人工输入（标记S）") : null
                )
            )
            .Concat(FindOxygenFaults(series, since, rule))
            .Concat(FindMinuteFaults(series, since, rule))
            .Concat(FindTotalFaults(series, since, rule))
            .Concat(
                ScanHours(series, since, rule.Find("D20"), (_, hour) =>
                    hour is { Received: true, Flag: 'T', Measured: { } value }
                        ? new(value, 0m, $"数值{Format(value)}超过测量上限（标记T），真值不低于此值")
                        : null
                )
            )
            .Concat(
                ScanHours(series, since, rule.Find("D21"), (check, hour) =>
                    series.Limit is { } limit and > 0 && hour.Value is { } value && value > check["times"] * limit
                        ? new(value, check["times"] * limit, $"数值{Format(value)}超过限值{Format(limit)}的{Format(check["times"])}倍，请先核实设备")
                        : null
                )
            )
            .Concat(
                ScanHours(series, since, rule.Find("D26"), (_, hour) => hour.Total is { } total and < 0m ? new(total, 0m, $"累计值{Format(total)}为负") : null)
            );

    private static IEnumerable<PatternHit> FindOxygenFaults(FactorSeries series, DateTime since, PatternRule rule)
    {
        if (series.Medium != Medium.Air || series.ReferenceOxygen is null || series.Factor == Oxygen)
            return [];
        return ScanHours(series, since, rule.Find("D09"), (check, hour) =>
                hour is { Flag: 'N', Measured: > 0m, Oxygen: { } oxygen } && oxygen >= check["oxygen"]
                    ? new(oxygen, check["oxygen"], $"氧含量{Format(oxygen)}%接近空气，不能折算")
                    : null
            )
            .Concat(
                ScanHours(series, since, rule.Find("D10"), (_, hour) =>
                    hour is { Flag: 'N', Measured: { } measured, Oxygen: null }
                        ? new(measured, 0m, $"实测{Format(measured)}而没有有效的氧含量，不能折算")
                        : null
                )
            )
            .Concat(
                ScanHours(series, since, rule.Find("D13"), (_, hour) =>
                    hour is { Flag: 'N', Measured: { } measured, Converted: null, Oxygen: not null }
                        ? new(measured, 0m, $"有实测{Format(measured)}和氧含量，却没有上报折算浓度")
                        : null
                )
            );
    }

    private static IEnumerable<PatternHit> FindMinuteFaults(FactorSeries series, DateTime since, PatternRule rule)
    {
        if (!series.MinutesKept)
            return [];
        return ScanHours(series, since, rule.Find("D14"), (check, hour) =>
                hour is { Flag: 'N', Value: not null, MinutesReceived: > 0 } && hour.MinutesReceived >= check["minutes"] && hour.Minutes < check["minutes"]
                    ? new(hour.Minutes, check["minutes"], $"小时值标记正常，而有效的分钟数据只有{hour.Minutes}分钟")
                    : null
            )
            .Concat(
                ScanHours(series, since, rule.Find("D18"), (check, hour) =>
                    hour is { Flag: 'N', Value: not null, Excused: false } && hour.MinutesReceived < check["minutes"]
                        ? new(hour.MinutesReceived, check["minutes"], $"有小时值，而分钟数据只收到{hour.MinutesReceived}分钟", 0.3m)
                        : null
                )
            );
    }

    // Cumulative values: of a flow, mean (L/s of water, m³/s of gas) times the hour; of a factor in water, mg/L times m³.
    private static IEnumerable<PatternHit> FindTotalFaults(FactorSeries series, DateTime since, PatternRule rule)
    {
        var perHour = series.Factor switch
        {
            WaterFlow => 3.6m,
            GasFlow => 3600m,
            _ => 0m,
        };
        if (perHour > 0)
            return ScanHours(series, since, rule.Find("D16"), (check, hour) =>
                hour is { Measured: { } mean and > 0, Total: { } total } && RelativeDifference(total, mean * perHour) > check["differs"]
                    ? new(
                        RelativeDifference(total, mean * perHour),
                        check["differs"],
                        $"累计流量{Format(total)}立方米，按平均流量{Format(mean)}应为{Format(mean * perHour)}立方米"
                    )
                    : null
            );
        return series.Medium == Medium.Water
            ? ScanHours(series, since, rule.Find("D17"), (check, hour) =>
                hour is { Measured: { } mean and > 0, Total: { } total, Discharge: { } discharge and > 0 }
                && Math.Abs(total - mean * discharge / 1000m) > check["least"]
                && RelativeDifference(total, mean * discharge / 1000m) > check["differs"]
                    ? new(
                        RelativeDifference(total, mean * discharge / 1000m),
                        check["differs"],
                        $"排放量{Format(total)}千克，按浓度{Format(mean)}和水量{Format(discharge)}立方米应为{Format(mean * discharge / 1000m)}千克"
                    )
                    : null
            )
            : [];
    }

    // A missing hour neither begins nor ends a stretch: it says nothing of the fault.
    private static IEnumerable<PatternHit> ScanHours(FactorSeries series, DateTime since, Pattern? check, Func<Pattern, SeriesHour, HourFault?> findFault)
    {
        if (check is null)
            yield break;
        var (from, last, count, worst) = (-1, -1, 0, (HourFault?)null);
        // Earlier hours matter only if their stretch reaches into the hours being examined.
        var first = FindPatterns.FirstIndexFrom(series, since);
        while (first > 0 && (!series.Hours[first - 1].Received || findFault(check, series.Hours[first - 1]) is not null))
            first--;
        for (var at = first; at <= series.Hours.Count; at++)
        {
            if (at < series.Hours.Count && !series.Hours[at].Received)
                continue;
            var fault = at < series.Hours.Count ? findFault(check, series.Hours[at]) : null;
            if (from >= 0 && fault is null)
            {
                yield return FindPatterns.Hit(
                    check,
                    series,
                    from,
                    last - from + 1,
                    worst!.Statistic,
                    worst.Threshold,
                    worst.Score,
                    (count > 1 ? $"连续{count}小时，最严重时：" : "") + worst.Say
                );
                (from, count, worst) = (-1, 0, null);
            }
            if (fault is null)
                continue;
            if (from < 0)
                from = at;
            (last, count) = (at, count + 1);
            if (worst is null || Math.Abs(fault.Statistic - fault.Threshold) > Math.Abs(worst.Statistic - worst.Threshold))
                worst = fault;
        }
    }

    /// <summary>How far a value is from another, as a share of the other.</summary>
    internal static decimal RelativeDifference(decimal one, decimal other) => other == 0 ? (one == 0 ? 0m : 1m) : Math.Abs(one - other) / Math.Abs(other);

    private static string Format(decimal value) => FindPatterns.Format(value);

    private static string FormatOrMissing(decimal? value) => value is { } known ? Format(known) : "缺";
}
