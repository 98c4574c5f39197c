using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Platform.Messaging.Inbox;
using Qingjian.Platform.Messaging.Live;
using Qingjian.Platform.Operations.Schedule;

namespace Qingjian.Platform.Messaging.Messages;

/// <summary>Tells each subscriber how many matters have entered his inbox since the last run. The inbox is read as he would read it, so a new kind of work is
/// announced without being declared here, and he learns of nothing that he may not see. A message holds only the count.</summary>
[Job("发送新待办提醒")]
internal sealed class AnnounceWork(PlatformDb db, IPostCallers readers, IServiceScopeFactory scopes, LiveSignals live, ILogger<AnnounceWork> log)
    : IRecurringJob
{
    public static readonly TimeSpan Every = TimeSpan.FromMinutes(10);

    public static readonly MessageKind Signature = DefineKind("work.signature", "待您签批", "有{编号}新事项等您签批"),
        Result = DefineKind("work.result", "经办事项有进展", "您经办的{编号}事项有了结果或新进展") with { ShortName = "事项有进展" },
        Todo = DefineKind("work.todo", "新的待办", "您有{编号}新的待办");

    /// <summary>A matter that is news of several kinds is counted under the first.</summary>
    public static readonly MessageKind[] Kinds = [Signature, Result, Todo];

    private static readonly InboxBox[] Boxes = [InboxBox.Todo, InboxBox.Returned, InboxBox.Copied];

    // The first run for a subscription from before an upgrade does not announce the backlog.
    private static readonly TimeSpan FirstLookBack = TimeSpan.FromDays(1);

    // A shorter number of a message could occur in any title.
    private const int MinNumberLength = 6;

    /// <summary>One step in a subscriber's inbox.</summary>
    /// <param name="MatterId">Id of the row that shows the step.</param>
    private sealed record Line(InboxBox Box, string MatterId, InboxItem Item)
    {
        // The step of a source's line may hold a count or a date, and the time of any line may move while it stays the same work.
        public string Digest { get; } =
            Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes($"{Box} {Item.Kind} {Item.Id} {(Item.Type is null ? "" : Item.Step)}")), 0, 8);
    }

    private sealed record News(Line Line, MessageKind Kind);

    public async Task Run(CancellationToken ct)
    {
        var channels = await db.Channels.AsNoTracking().Where(channel => channel.Enabled).ToDictionaryAsync(channel => channel.Id, ct);
        var recipients =
            from subscription in await db.Subscriptions.AsNoTracking().Where(each => each.PostId != null).OrderBy(each => each.Id).ToListAsync(ct)
            // What arrives in the quiet hours is announced together at their end, unless it has been done by then.
            where channels.TryGetValue(subscription.ChannelId, out var channel) && QuietHours.GetSendTime(db.Now, channel, level: "") <= db.Now
            where Array.Exists(Kinds, kind => subscription.WantsKind(kind.Code))
            group subscription.Id by (subscription.ChannelId, subscription.Address, subscription.PersonId);
        List<Exception> faults = [];
        foreach (var recipient in recipients.ToList())
            try
            {
                await using var scope = scopes.AsSystem();
                await Announce([.. recipient], channels, scope.ServiceProvider, ct);
            }
            // One inbox that cannot be read must not keep the others from their messages.
            catch (Exception fault) when (!ct.IsCancellationRequested)
            {
                log.LogError(fault, "The new work of subscription {Id} could not be announced.", recipient.First());
                faults.Add(fault);
            }
        if (faults.Count > 0)
            throw new AggregateException(faults);
    }

    public static MessageKind DefineKind(string code, string name, string sentence) =>
        new(code, name) { Template = $"【清鉴】{sentence}（{{时间}}）。请登录平台查看办理。", ExampleNumber = "3件" };

    // The messages and the note of what they announced are committed together, so a crash neither repeats nor loses one.
    private async Task Announce(List<string> subscriptionIds, Dictionary<string, MessageChannel> channels, IServiceProvider services, CancellationToken ct)
    {
        var (store, outbox, now) = (services.GetRequiredService<PlatformDb>(), services.GetRequiredService<PlaceMessages>(), db.Now);
        var subscriptions = await store.Subscriptions.Where(each => subscriptionIds.Contains(each.Id)).OrderBy(each => each.Id).ToListAsync(ct);
        List<(News News, MessageSubscription Subscription)> found = [];
        foreach (var subscription in subscriptions)
        {
            if (await readers.FindReader(subscription.PostId!, ct) is not { } reader)
                continue;
            var lines = await scopes.ReadInboxOf(reader, inbox => ListLines(inbox, ct));
            var news = await FindNews(subscription, reader, lines, ct);
            found.AddRange(news.Where(each => subscription.WantsKind(each.Kind.Code)).Select(each => (each, subscription)));
            (subscription.SeenWork, subscription.SeenAt) = (string.Join(' ', lines.Select(line => line.Digest).Distinct()), now);
        }
        List<AuditRecord> audits = [];
        var matters = found.OrderBy(each => Array.IndexOf(Kinds, each.News.Kind)).DistinctBy(each => each.News.Line.MatterId);
        foreach (var same in matters.GroupBy(each => each.News.Kind))
        {
            var (first, subscription) = same.First();
            var notice = new OutsideNotice(same.Key.Code, "", $"{same.Count()}件", subscription.Division, subscription.EnterpriseId, [])
            {
                PostId = subscription.PostId,
                Path = same.All(each => each.News.Line.Box == first.Line.Box) ? $"/inbox?box={$"{first.Line.Box}".ToLowerInvariant()}" : "/inbox",
            };
            if (await outbox.QueueMessages(notice, channels, [subscription], ct) is { } audit)
                audits.Add(audit);
        }
        if (audits.Count > 0)
        {
            await store.CommitAll(audits, ct);
            live.Raise("messages");
            return;
        }
        // A look that sends nothing is not worth an audit record.
        foreach (var seen in subscriptions)
            await store
                .Subscriptions.Where(each => each.Id == seen.Id)
                .ExecuteUpdateAsync(set => set.SetProperty(each => each.SeenWork, seen.SeenWork).SetProperty(each => each.SeenAt, seen.SeenAt), ct);
    }

    private static async Task<List<Line>> ListLines(WholeInbox inbox, CancellationToken ct)
    {
        List<Line> lines = [];
        foreach (var box in Boxes)
            lines.AddRange(
                from row in (await inbox.Read(box, kind: null, WholeInbox.DeepestRow, ct)).Items
                from item in row.Others.Prepend(row)
                where !item.OfAnotherPost
                select new Line(box, row.Id, item)
            );
        return lines;
    }

    private async Task<List<News>> FindNews(MessageSubscription subscription, Caller reader, List<Line> lines, CancellationToken ct)
    {
        var since = subscription.SeenAt ?? new[] { subscription.MadeAt, db.Now - FirstLookBack }.Max();
        var seen = subscription.SeenWork.Split(' ').ToHashSet();
        var fresh = lines.FindAll(line => subscription.SeenAt is null ? line.Item.ArrivedAt >= since : !seen.Contains(line.Digest));
        if (fresh.Count == 0)
            return [];
        // Supervision orders and some other matters have messages of their own, which name their number.
        var told = await db
            .Messages.Where(each => each.MadeAt >= since && each.ChannelId == subscription.ChannelId && each.Address == subscription.Address)
            .Where(each => each.Number.Length >= MinNumberLength)
            .Select(each => each.Number)
            .ToListAsync(ct);
        fresh.RemoveAll(line => told.Exists(number => line.Item.Title.Contains(number, StringComparison.Ordinal)));
        var ids = fresh.ConvertAll(line => line.Item.Id);
        var steps = await db.Set<Step>()
            .Where(step => ids.Contains(step.ObjectId))
            .OrderBy(step => step.Position)
            .Select(step => new
            {
                step.ObjectId,
                step.PersonId,
                step.At,
            })
            .ToListAsync(ct);
        var histories = steps.ToLookup(step => step.ObjectId);
        return
        [
            .. from line in fresh
            let history = histories[line.Item.Id]
            let cause = history.LastOrDefault(step => step.At >= since)
            // Nobody needs to be told of the step that follows from what he has just done.
            where cause is null || !reader.Is(cause.PersonId)
            let kind = Classify(line, cameBack: cause is not null && history.Any(step => reader.Is(step.PersonId)))
            where kind is not null
            select new News(line, kind),
        ];
    }

    // A line came back if the reader had acted on its entity and somebody else has now. A copy of what he never handled is not announced.
    private static MessageKind? Classify(Line line, bool cameBack) =>
        line.Box == InboxBox.Todo && ListSigning.NeedsSigning(line.Item) ? Signature
        : cameBack || line.Box == InboxBox.Returned ? Result
        : line.Box == InboxBox.Todo ? Todo
        : null;
}
