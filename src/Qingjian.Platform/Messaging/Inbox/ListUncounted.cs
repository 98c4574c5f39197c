using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;

namespace Qingjian.Platform.Messaging.Inbox;

/// <summary>What 我的待办 shows without counting it: the caller's steps whose time has not come, and what he has handled and now waits for others.</summary>
internal static class ListUncounted
{
    private const int DaysAhead = 30;
    private const int MaxWaiting = 10;

    /// <param name="Item">Its line of the inbox.</param>
    /// <param name="Next">The step that it waits for; null for a caller who is not told the bureau's steps.</param>
    /// <param name="Reminded">Whether the colleagues whose turn it is were reminded today; null if there is nobody to remind.</param>
    internal sealed record Wait(InboxItem Item, RowStep? Next, bool? Reminded);

    /// <param name="Coming">Each line arrives when its step begins.</param>
    /// <param name="Waiting">The latest lines that wait for others; <paramref name="AllWaiting"/> gives the total of that box.</param>
    internal sealed record Answer(
        IReadOnlyList<InboxItem> Coming,
        IReadOnlyList<Wait> Waiting,
        int AllWaiting,
        IReadOnlyList<ReadReminders.Received> Reminders
    );

    public static async Task<Ok<Answer>> Handle(
        WholeInbox inbox,
        StoredInbox stored,
        NextSteps steps,
        ReadReminders reminders,
        PlatformDb db,
        CancellationToken ct
    )
    {
        var coming = db.Caller.May(Permission.ReadClues) ? await stored.ListComing(db.Now.AddDays(DaysAhead), ct) : [];
        var box = await inbox.Read(InboxBox.Waiting, kind: null, MaxWaiting, ct);
        List<InboxItem> waiting = [.. box.Items.ExceptBy(coming.Select(item => item.Id), item => item.Id)];
        var turns = await steps.Load(waiting.ConvertAll(item => item.Id), ct);
        var (next, colleagues) = (turns.ToSteps(), turns.FindColleagues(db.Caller, db.Now));
        var reminded = colleagues.Count == 0 ? [] : await reminders.FindRemindedToday(colleagues.Values.Select(each => each.Entry.ObjectId), ct);
        var waits = waiting.ConvertAll(item => new Wait(
            item,
            next.GetValueOrDefault(item.Id),
            colleagues.TryGetValue(item.Id, out var awaited) ? reminded.Contains(awaited.Entry.ObjectId) : null
        ));
        return TypedResults.Ok(new Answer(coming, waits, box.Total, db.Caller.May(Permission.ReadCases) ? await reminders.ListReceived(ct) : []));
    }
}
