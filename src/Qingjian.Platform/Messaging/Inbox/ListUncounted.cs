using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Lists;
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
    internal sealed record Wait(InboxItem Item, RowStep? Next);

    /// <param name="Coming">Each line arrives when its step begins.</param>
    /// <param name="Waiting">The latest lines that wait for others; <paramref name="AllWaiting"/> gives the total of that box.</param>
    internal sealed record Answer(IReadOnlyList<InboxItem> Coming, IReadOnlyList<Wait> Waiting, int AllWaiting);

    public static async Task<Ok<Answer>> Handle(WholeInbox inbox, StoredInbox stored, INextSteps steps, PlatformDb db, CancellationToken ct)
    {
        var coming = db.Caller.May(Permission.ReadClues) ? await stored.ListComing(db.Now.AddDays(DaysAhead), ct) : [];
        var box = await inbox.Read(InboxBox.Waiting, kind: null, MaxWaiting, ct);
        List<InboxItem> waiting = [.. box.Items.ExceptBy(coming.Select(item => item.Id), item => item.Id)];
        var next = await steps.Find(waiting.ConvertAll(item => item.Id), ct);
        return TypedResults.Ok(new Answer(coming, waiting.ConvertAll(item => new Wait(item, next.GetValueOrDefault(item.Id))), box.Total));
    }
}
