using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Supervision.Latest;

/// <summary>The periods that a curve of latest values covers: 24 hours, or 30 days.</summary>
/// <param name="Kind">Hour or day.</param>
/// <param name="First">Beginning of the first period, Beijing clock.</param>
/// <param name="Last">Beginning of the last period that is over.</param>
/// <param name="Due">Beginning of the last period whose values should have arrived by now.</param>
internal sealed record LatestSpan(PeriodKind Kind, DateTime First, DateTime Last, DateTime Due)
{
    private static readonly TimeSpan HourComesWithin = TimeSpan.FromMinutes(10),
        DayComesWithin = TimeSpan.FromHours(2);

    public TimeSpan Step => Kind == PeriodKind.Day ? TimeSpan.FromDays(1) : TimeSpan.FromHours(1);

    public int Count => IndexOf(Last) + 1;

    /// <summary>Place of a period on the curve; negative or too great when it lies outside.</summary>
    public int IndexOf(DateTime clock) => (int)Math.Floor((clock - First) / Step);

    /// <param name="days">Days instead of hours.</param>
    /// <param name="now">Beijing clock.</param>
    public static LatestSpan Of(bool days, DateTime now)
    {
        if (days)
            return new(PeriodKind.Day, now.Date.AddDays(-30), now.Date.AddDays(-1), (now - DayComesWithin).Date.AddDays(-1));
        var last = HourOf(now).AddHours(-1);
        return new(PeriodKind.Hour, last.AddHours(-23), last, HourOf(now - HourComesWithin).AddHours(-1));
    }

    private static DateTime HourOf(DateTime clock) => clock.Date.AddHours(clock.Hour);
}
