using Qingjian.Judgement.Exceedance;

namespace Qingjian.Judgement.Patterns;

/// <summary>Patterns found by comparing a value with related data: conversion (P06), minutes (P11), an earlier value (P17), the state of the source
/// (P22).</summary>
internal static class RelatedValues
{
    internal static IEnumerable<PatternHit> FindHits(FactorSeries series, PatternRule rule)
    {
        var (conversion, minutes, resent, state) = (rule.Patterns["P06"], rule.Patterns["P11"], rule.Patterns["P17"], rule.Patterns["P22"]);
        for (var at = 0; at < series.Hours.Count; at++)
        {
            var hour = series.Hours[at];
            if (series.ReferenceOxygen is { } reference && hour is { Measured: { } measured and > 0, Converted: { } converted, Oxygen: { } oxygen and < 20.9m })
            {
                var expected = Conversion.ToReferenceOxygen(measured, oxygen, reference);
                var differs = expected == 0 ? 0 : Math.Abs(converted - expected) / expected;
                if (differs > conversion["differs"])
                    yield return FindPatterns.Hit(
                        conversion,
                        series,
                        at,
                        1,
                        differs,
                        conversion["differs"],
                        Math.Min(1m, differs),
                        $"上报折算浓度{FindPatterns.Format(converted)}，按实测{FindPatterns.Format(measured)}和氧含量{FindPatterns.Format(oxygen)}%应为{FindPatterns.Format(expected)}"
                    );
            }
            if (
                hour is { MinuteMean: { } mean, Measured: { } sent and not 0 }
                && hour.Minutes >= minutes.Count("minutes")
                && Math.Abs(mean - sent) / Math.Abs(sent) is var meanDeviation
                && meanDeviation > minutes["differs"]
                && Math.Abs(mean - sent) > series.LastDecimal
            )
                yield return FindPatterns.Hit(
                    minutes,
                    series,
                    at,
                    1,
                    meanDeviation,
                    minutes["differs"],
                    Math.Min(1m, meanDeviation * 2m),
                    $"小时值{FindPatterns.Format(sent)}，{hour.Minutes}分钟的均值{FindPatterns.Format(mean)}，相差{FindPatterns.Percent(meanDeviation)}"
                );
            else if (
                hour is { MinuteMin: { } low, MinuteMax: { } high, Measured: { } hourly }
                && hour.Minutes >= minutes.Count("minutes")
                && Math.Max(low - hourly, hourly - high) is var outside
                && outside > series.LastDecimal
                && outside > minutes["differs"] * Math.Abs(hourly)
            )
                yield return FindPatterns.Hit(
                    minutes,
                    series,
                    at,
                    1,
                    hourly,
                    hourly < low ? low : high,
                    1m,
                    $"小时值{FindPatterns.Format(hourly)}不在各分钟值{FindPatterns.Format(low)}至{FindPatterns.Format(high)}之间"
                );
            else if (
                hour is { MinuteTotal: { } parts, Total: { } whole }
                && hour.Minutes >= minutes.Count("minutes")
                && DataFaults.RelativeDifference(parts, whole) is var totalDeviation
                && totalDeviation > minutes["differs"]
            )
                yield return FindPatterns.Hit(
                    minutes,
                    series,
                    at,
                    1,
                    totalDeviation,
                    minutes["differs"],
                    Math.Min(1m, totalDeviation * 2m),
                    $"小时累计{FindPatterns.Format(whole)}，各分钟累计之和{FindPatterns.Format(parts)}，相差{FindPatterns.Percent(totalDeviation)}"
                );
            if (series.Limit is { } limit && hour is { Earlier: { } earlier, Value: { } now } && earlier > limit && now < earlier)
                yield return FindPatterns.Hit(
                    resent,
                    series,
                    at,
                    1,
                    now,
                    earlier,
                    now <= limit ? 1m : 0.5m,
                    $"超标值{FindPatterns.Format(earlier)}被补传改为{FindPatterns.Format(now)}"
                );
            if (hour.MarkedStopped && hour.Velocity > state["velocity_above"])
                yield return FindPatterns.Hit(
                    state,
                    series,
                    at,
                    1,
                    hour.Velocity.Value,
                    state["velocity_above"],
                    1m,
                    $"标记停运而烟气流速为{FindPatterns.Format(hour.Velocity.Value)} m/s"
                );
            else if (!hour.MarkedStopped && hour is { Flag: 'N', Value: not null } && hour.Oxygen > state["oxygen_above"])
                yield return FindPatterns.Hit(
                    state,
                    series,
                    at,
                    1,
                    hour.Oxygen.Value,
                    state["oxygen_above"],
                    0.5m,
                    $"标记正常而氧含量{FindPatterns.Format(hour.Oxygen.Value)}%接近空气"
                );
        }
    }
}
