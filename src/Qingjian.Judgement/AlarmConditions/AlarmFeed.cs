namespace Qingjian.Judgement.AlarmConditions;

/// <summary>A value and the time span that it covers, in Beijing time. Hour and minute values cover their period; a momentary value lasts until the next one,
/// for a limited time.</summary>
/// <param name="From">Beginning.</param>
/// <param name="Until">End, exclusive.</param>
/// <param name="Valid">Whether its flag allows the value to be used.</param>
public sealed record AlarmReading(DateTime From, DateTime Until, bool Valid)
{
    /// <summary>Mean, or momentary value.</summary>
    public decimal? Measured { get; init; }

    /// <summary>The converted value.</summary>
    public decimal? Converted { get; init; }

    /// <summary>The minimum of the period.</summary>
    public decimal? Min { get; init; }

    /// <summary>The maximum of the period.</summary>
    public decimal? Max { get; init; }

    /// <summary>The cumulative value (Cou) of the period.</summary>
    public decimal? Total { get; init; }

    /// <summary>The field a comparison asks for; null when it does not count or was not sent.</summary>
    public decimal? GetField(AlarmValue value) =>
        !Valid
            ? null
            : value switch
            {
                AlarmValue.Judged => Converted ?? Measured,
                AlarmValue.Measured => Measured,
                AlarmValue.Converted => Converted,
                AlarmValue.Min => Min,
                AlarmValue.Max => Max,
                _ => Total,
            };
}

/// <summary>A limit in force, in the unit the station sends.</summary>
/// <param name="Bound">Upper bound.</param>
/// <param name="Name">Standard, category and clause, or permit.</param>
public sealed record AlarmLimit(decimal Bound, string Name);

/// <summary>The data of one outlet against which its alarm conditions are evaluated.</summary>
public sealed class AlarmFeed
{
    /// <summary>Values by factor and period, in order of time.</summary>
    public required IReadOnlyDictionary<(string Factor, AlarmPeriod Period), IReadOnlyList<AlarmReading>> Values { get; init; }

    /// <summary>The times up to which data had arrived, in order: ends of periods and times of momentary values. The factor "" lists those of all
    /// factors.</summary>
    public required IReadOnlyDictionary<(string Factor, AlarmPeriod Period), IReadOnlyList<DateTime>> Came { get; init; }

    /// <summary>The limit of a factor for a measure and day; null without one.</summary>
    public required Func<string, AlarmMeasure, DateOnly, AlarmLimit?> LimitOf { get; init; }

    /// <summary>Chinese name of a factor.</summary>
    public required Func<string, string> NameOf { get; init; }

    /// <summary>Unit the station sends a factor in, for people; empty for none.</summary>
    public required Func<string, string> UnitOf { get; init; }

    /// <summary>When a silence that began at a moment has lasted so many minutes. Time in which the platform could not receive does not count.</summary>
    public Func<DateTime, int, DateTime> SilentAt { get; init; } = (since, minutes) => since.AddMinutes(minutes);

    /// <summary>The reading that covers a moment; null if there is none.</summary>
    public AlarmReading? FindReading(string factor, AlarmPeriod period, DateTime at)
    {
        if (!Values.TryGetValue((factor, period), out var list))
            return null;
        var last = FindLastIndex(list.Count, n => list[n].From, at);
        return last >= 0 && list[last].Until > at ? list[last] : null;
    }

    /// <summary>When data last arrived at or before a moment; null if never.</summary>
    public DateTime? FindLastArrival(string factor, AlarmPeriod period, DateTime at)
    {
        if (!Came.TryGetValue((factor, period), out var list))
            return null;
        var last = FindLastIndex(list.Count, n => list[n], at);
        return last >= 0 ? list[last] : null;
    }

    // The index of the last item of a sorted list at or before a moment, or -1.
    private static int FindLastIndex(int count, Func<int, DateTime> time, DateTime at)
    {
        var (low, high) = (0, count);
        while (low < high)
        {
            var middle = (low + high) / 2;
            if (time(middle) <= at)
                low = middle + 1;
            else
                high = middle;
        }
        return low - 1;
    }

    /// <summary>The moments in a time range at which the result of a condition's leaf may change.</summary>
    internal IEnumerable<DateTime> ListChangePoints(AlarmTerm leaf, DateTime from, DateTime until)
    {
        if (leaf.Kind == AlarmTermKind.NoData)
        {
            foreach (var arrival in Came.GetValueOrDefault((leaf.Factor, leaf.Period)) ?? [])
            {
                yield return arrival;
                yield return SilentAt(arrival, leaf.Minutes);
            }
            yield break;
        }
        foreach (var value in Values.GetValueOrDefault((leaf.Factor, leaf.Period)) ?? [])
            if (value.From < until && value.Until > from)
            {
                yield return value.From;
                yield return value.Until;
            }
        if (leaf.Measure == AlarmMeasure.Number)
            yield break;
        for (var day = from.Date.AddDays(1); day < until; day = day.AddDays(1))
            yield return day;
    }

    /// <summary>The moment up to which a condition's data are known. A value that has not arrived yet is awaited for a limited time.</summary>
    /// <param name="rule">The condition.</param>
    /// <param name="now">Beijing clock.</param>
    public DateTime KnownUntil(AlarmRule rule, DateTime now)
    {
        ArgumentNullException.ThrowIfNull(rule);
        var known = now;
        foreach (var leaf in rule.Leaves())
        {
            var until = now - GetWaitTime(leaf);
            if (leaf.Kind == AlarmTermKind.Compare && Came.GetValueOrDefault((leaf.Factor, leaf.Period)) is [.., var last] && last > until)
                // A momentary value is known in its own second.
                until = leaf.Period == AlarmPeriod.Realtime ? last.AddSeconds(1) : last;
            if (until < known)
                known = until;
        }
        return known;
    }

    private static TimeSpan GetWaitTime(AlarmTerm leaf) =>
        (leaf.Kind, leaf.Period) switch
        {
            (AlarmTermKind.NoData, AlarmPeriod.Realtime) => TimeSpan.FromSeconds(30),
            (AlarmTermKind.NoData, _) => TimeSpan.FromMinutes(2),
            (_, AlarmPeriod.Realtime) => TimeSpan.FromMinutes(5),
            (_, AlarmPeriod.Minute) => TimeSpan.FromMinutes(30),
            _ => TimeSpan.FromMinutes(150),
        };
}
