using Qingjian.Platform.Messaging.Upward;

namespace Qingjian.Matters.Deadlines;

internal sealed class WorkingDays(Rulebook book) : IWorkingDays
{
    public DateOnly After(DateOnly day, int count) => book.Calendar.WorkdaysAfter(day, count).Day;
}
