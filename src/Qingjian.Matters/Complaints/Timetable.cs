namespace Qingjian.Matters.Complaints;

/// <summary>Counts the steps of a complaint back from its last day, in working days.</summary>
internal sealed class Timetable(Rulebook book)
{
    private static readonly TimeSpan MinForVisit = TimeSpan.FromHours(20);

    /// <summary>When the officers report: two working days before, or as much later as a visit needs. Null once the last day has passed.</summary>
    public DateTimeOffset? FeedbackBy(DateTimeOffset last, DateTimeOffset now) =>
        last <= now ? null
        : Before(last, 2) >= now + MinForVisit ? Before(last, 2)
        : Before(last, 1) >= now + MinForVisit ? Before(last, 1)
        : last;

    /// <summary>When the reply should leave: a working day before, unless the officers report later.</summary>
    public DateTimeOffset ReplyBy(DateTimeOffset last, DateTimeOffset after) => Before(last, 1) > after ? Before(last, 1) : last;

    public bool IsWorkday(DateOnly day) => book.Calendar.On(day)?.IsWorkday ?? day.DayOfWeek is not (DayOfWeek.Saturday or DayOfWeek.Sunday);

    private DateTimeOffset Before(DateTimeOffset last, int workdays)
    {
        while (workdays > 0)
            if (IsWorkday(BeijingTime.DayOf(last = last.AddDays(-1))))
                workdays--;
        return last;
    }
}
