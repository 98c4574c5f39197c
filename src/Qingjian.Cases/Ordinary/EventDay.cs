namespace Qingjian.Cases.Ordinary;

/// <summary>The day of something that happened outside the program and is entered later. Terms count from it, and not from the day of typing.</summary>
internal static class EventDay
{
    public const string Hint = "按实际日期填写，期限据此计算；不填默认为今天";

    /// <summary>Refuses a day earlier than the first on which the event could have happened. The request's field <c>on</c> is marked as a past date.</summary>
    public static Refusal? CheckNotBefore(DateOnly on, DateOnly? first, string since) =>
        first is { } day && on < day ? Refusal.OfField("event-day", "on", $"日期不得早于{since}（{BeijingTime.InChinese(day)}），请核对。") : null;

    /// <summary>Ends a deadline of the case or sub-procedure on the day on which the work was done, which must not be before the deadline began to
    /// run.</summary>
    public static async Task<Refusal?> EndClockOn(this CaseWork work, string key, string result, DateOnly on)
    {
        if (CheckNotBefore(on, (await work.Clocks.FindRunning(work.Audit.ObjectId, key, work.Cancellation))?.StartOn, "期限的起算日") is { } why)
            return why;
        await work.EndClock(key, result, on);
        return null;
    }
}
