using Qingjian.Judgement.Patterns;

namespace Qingjian.Judgement.Incineration;

/// <summary>The outcome of the 5-minute means of a natural day.</summary>
public enum LowTemperatureOutcome
{
    /// <summary>No call for action.</summary>
    None = 0,

    /// <summary>A count at which the plant is warned.</summary>
    Warning = 1,

    /// <summary>More than the law allows: a clue under article 11.</summary>
    Clue = 2,
}

/// <summary>5-minute means below the threshold in one natural day.</summary>
/// <param name="Day">Beijing day.</param>
/// <param name="Low">Beginnings of the slots that count, in order.</param>
/// <param name="Free">Low slots that do not count because a mark covers their beginning.</param>
/// <param name="Missing">Slots without a value.</param>
/// <param name="Outcome">The outcome of the day.</param>
/// <param name="Because">Chinese, with numbers.</param>
public sealed record LowTemperatureDay(DateOnly Day, IReadOnlyList<DateTime> Low, int Free, int Missing, LowTemperatureOutcome Outcome, string Because);

/// <summary>Furnace temperature (Order No. 10 articles 7 and 11).</summary>
public static class FurnaceTemperature
{
    private static readonly TimeSpan Slot = TimeSpan.FromMinutes(5);

    /// <summary>Temperature of a moment in °C: half of the median of the valid probes of the middle section and of the upper section;
    /// null when a section has no valid probe.</summary>
    public static decimal? CombineProbes(IReadOnlyCollection<decimal> middle, IReadOnlyCollection<decimal> upper) =>
        Median(middle) is { } middleMedian && Median(upper) is { } upperMedian ? (middleMedian + upperMedian) / 2m : null;

    /// <summary>Counts the low slots of a day.</summary>
    /// <param name="day">Beijing day.</param>
    /// <param name="means">5-minute means in °C by beginning; an absent one is missing.</param>
    /// <param name="year">The evaluated marks of the furnace.</param>
    /// <param name="rule">The rule in force.</param>
    public static LowTemperatureDay Judge(DateOnly day, IReadOnlyDictionary<DateTime, decimal> means, FurnaceYear year, IncinerationRule rule)
    {
        var start = day.ToDateTime(TimeOnly.MinValue);
        var (lowSlots, exemptSlots, missingSlots) = (new List<DateTime>(), 0, 0);
        for (var at = start; at < start.AddDays(1); at += Slot)
        {
            if (!means.TryGetValue(at, out var mean))
                missingSlots++;
            else if (mean >= rule.FurnaceCelsius)
                continue;
            // A slot is exempt when the mark covers its beginning.
            else if (year.Hours.TryGetValue(at.Date.AddHours(at.Hour), out var hour) && (hour.Free >> at.Minute & 1) == 1)
                exemptSlots++;
            else
                lowSlots.Add(at);
        }
        var outcome =
            lowSlots.Count > rule.LowSlotsAllowed ? LowTemperatureOutcome.Clue
            : rule.LowSlotsWarn.Any(count => lowSlots.Count >= count) ? LowTemperatureOutcome.Warning
            : LowTemperatureOutcome.None;
        var because =
            $"焚烧炉炉膛温度5分钟均值低于{VerdictJson.FormatNumber(rule.FurnaceCelsius)}℃的有{lowSlots.Count}个"
            + (exemptSlots > 0 ? $"（另有{exemptSlots}个在标记时段内，不计）" : "")
            + $"，一日内允许不超过{rule.LowSlotsAllowed}个"
            + (missingSlots > 0 ? $"；缺少{missingSlots}个5分钟均值" : "");
        return new(day, lowSlots, exemptSlots, missingSlots, outcome, because);
    }

    private static decimal? Median(IReadOnlyCollection<decimal> values) => values.Count == 0 ? null : FindPatterns.Median([.. values]);
}
