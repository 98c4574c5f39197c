namespace Qingjian.Matters.Complaints;

/// <summary>Counts the steps of a complaint back from its last day, in working days.</summary>
internal sealed class Timetable(Rulebook book)
{
    private static readonly TimeSpan MinForVisit = TimeSpan.FromHours(20);

    /// <summary>When the officers report: two working days before, or as much later as a visit needs. Null once the last day has passed.</summary>
    public DateTimeOffset? FeedbackBy(DateTimeOffset lastDay, DateTimeOffset now) =>
        lastDay <= now ? null
        : SubtractWorkdays(lastDay, 2) >= now + MinForVisit ? SubtractWorkdays(lastDay, 2)
        : SubtractWorkdays(lastDay, 1) >= now + MinForVisit ? SubtractWorkdays(lastDay, 1)
        : lastDay;

    /// <summary>When the reply should leave: a working day before, unless the officers report later.</summary>
    public DateTimeOffset ReplyBy(DateTimeOffset lastDay, DateTimeOffset after) =>
        SubtractWorkdays(lastDay, 1) > after ? SubtractWorkdays(lastDay, 1) : lastDay;

    public bool IsWorkday(DateOnly day) => book.Calendar.FindDay(day)?.IsWorkday ?? day.DayOfWeek is not (DayOfWeek.Saturday or DayOfWeek.Sunday);

    private DateTimeOffset SubtractWorkdays(DateTimeOffset lastDay, int workdays)
    {
        while (workdays > 0)
            if (IsWorkday(BeijingTime.DayOf(lastDay = lastDay.AddDays(-1))))
                workdays--;
        return lastDay;
    }
}
