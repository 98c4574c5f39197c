using Qingjian.Judgement.Transmission;
using Qingjian.Monitoring.Counting.Transmission;

namespace Qingjian.Monitoring.Supervision.Today;

/// <summary>What is usual on a weekday, hour by hour: the last eight same weekdays without their highest and lowest.</summary>
internal static class UsualDay
{
    public const int Hours = 24;
    private const int Weeks = 8,
        MinToTrim = 4;

    /// <summary>The same weekdays before a day, the latest first.</summary>
    public static IEnumerable<DateOnly> ListSameWeekdays(DateOnly day) => Enumerable.Range(1, Weeks).Select(week => day.AddDays(-7 * week));

    /// <summary>Least and greatest number at each hour; empty without days. With fewer than four days none is left out.</summary>
    public static (IReadOnlyList<decimal> Low, IReadOnlyList<decimal> High) CalculateRange(IReadOnlyList<decimal[]> days)
    {
        if (days.Count == 0)
            return ([], []);
        var trimmed = days.Count >= MinToTrim ? 1 : 0;
        var sorted = Enumerable.Range(0, Hours).Select(hour => days.Select(day => day[hour]).Order().ToList()).ToList();
        return ([.. sorted.Select(hour => hour[trimmed])], [.. sorted.Select(hour => hour[^(1 + trimmed)])]);
    }

    /// <summary>Counts instants of some days: how many there were by the end of each hour.</summary>
    public static async Task<Dictionary<DateOnly, decimal[]>> Count(IQueryable<DateTimeOffset> instants, IEnumerable<DateOnly> days, CancellationToken ct)
    {
        var counts = days.ToDictionary(day => day, _ => new decimal[Hours]);
        foreach (var clock in (await instants.ToListAsync(ct)).Select(BeijingTime.ClockOf))
            if (counts.TryGetValue(DateOnly.FromDateTime(clock), out var day))
                day[clock.Hour]++;
        foreach (var day in counts.Values)
            for (var hour = 1; hour < Hours; hour++)
                day[hour] += day[hour - 1];
        return counts;
    }

    /// <summary>For each hour of a counted day, the percentage of the outlets with data due that sent any data.</summary>
    /// <param name="cells">One for each outlet, as <see cref="DayTransmission.Cells"/> keeps them.</param>
    public static decimal[] CalculateArrivalRates(IEnumerable<string> cells)
    {
        var (due, came) = (new int[Hours], new int[Hours]);
        foreach (var factors in cells.Select(outlet => DayTransmission.ParseCells(outlet).Select(factor => factor.Letters).ToList()))
            for (var hour = 0; hour < Hours; hour++)
            {
                var states = factors.Select(letters => DueCell.Of(letters[hour]).State).ToList();
                if (states.TrueForAll(state => state is DueState.Stopped or DueState.Pending or DueState.Outage))
                    continue;
                due[hour]++;
                if (states.Exists(state => state is not (DueState.Missing or DueState.TooLate or DueState.Outage or DueState.Stopped or DueState.Pending)))
                    came[hour]++;
            }
        return [.. due.Select((all, hour) => all == 0 ? 100 : decimal.Round(100m * came[hour] / all, 1))];
    }
}
