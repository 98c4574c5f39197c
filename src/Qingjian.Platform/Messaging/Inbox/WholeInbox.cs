using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;

namespace Qingjian.Platform.Messaging.Inbox;

/// <summary>Stored inbox entries and further sources together, with one row for each matter. Rows, counts and kinds are all read here, so that they
/// agree.</summary>
internal sealed class WholeInbox(StoredInbox turns, IEnumerable<IInboxSource> sources, PlatformDb db)
{
    /// <summary>No box is read beyond this row.</summary>
    public const int DeepestRow = 2000;

    private static readonly InboxBox[] OpenBoxes = [InboxBox.Todo, InboxBox.Urged, InboxBox.Returned, InboxBox.Forwarded, InboxBox.Extended, InboxBox.Copied];
    private Dictionary<InboxBox, InboxSlice>? sourceLines;
    private List<MatterLine>? sharingLines;

    /// <summary>The first rows of a box in their order, and how many there are. With a kind, a matter is shown by its lines of that kind.</summary>
    public async Task<InboxSlice> Read(InboxBox box, string? kind, int max, CancellationToken ct)
    {
        if (StoredInbox.IsHistoryBox(box))
            return await ReadHistory(box, kind, max, ct);
        var (matters, others) = (await JoinMatters(box, kind, ct), await ReadSources(box, kind, ct));
        var mine = await turns.Read(box, kind, max == 0 ? 0 : max + matters.Followers.Count, ct);
        List<InboxItem> rows = [.. JoinedMatters.SortByUrgency(matters.Join(mine.Items.Concat(others.Items))).Take(max)];
        db.RecordTaskReads(rows.SelectMany(row => row.Others).Where(item => item.Type == "task").Select(item => item.Id));
        return new(rows, mine.Total + others.Total - matters.Followers.Count);
    }

    /// <summary>How many rows the filter of each kind finds in a box, the most frequent first.</summary>
    public async Task<List<InboxKind>> CountByKind(InboxBox box, CancellationToken ct)
    {
        var kinds = await turns.CountByKind(box, ct);
        var isHistory = StoredInbox.IsHistoryBox(box);
        var others = isHistory ? await ReadPastSources(box, kind: null, ct) : (await ReadSources(box, kind: null, ct)).Items;
        foreach (var (kind, count) in others.CountBy(item => item.Kind))
            kinds[kind] = kinds.GetValueOrDefault(kind) + count;
        foreach (var kind in isHistory ? [] : kinds.Keys.ToList())
            kinds[kind] -= (await JoinMatters(box, kind, ct)).Followers.Count;
        return [.. kinds.Where(each => each.Value > 0).OrderByDescending(each => each.Value).Select(each => new InboxKind(each.Key, each.Value))];
    }

    /// <summary>How many rows each box has that holds open work, and how many of 待办 usually fall to another post.</summary>
    public async Task<(Dictionary<InboxBox, int> Boxes, int OfOthers)> CountByBox(CancellationToken ct)
    {
        var (counts, ofOthers) = ((await turns.CountByBox(ct)).ToDictionary(), 0);
        if (counts.ContainsKey(InboxBox.Todo))
            (counts[InboxBox.Overdue], ofOthers) = ((await turns.Read(InboxBox.Overdue, kind: null, 0, ct)).Total, await turns.CountOfOthers(ct));
        foreach (var box in OpenBoxes.Append(InboxBox.Overdue))
        {
            var (others, matters) = (await ReadSources(box, kind: null, ct), await JoinMatters(box, kind: null, ct));
            counts[box] = counts.GetValueOrDefault(box) + others.Total - matters.Followers.Count;
            if (box == InboxBox.Todo)
                ofOthers += others.Items.Count(item => item.OfAnotherPost) - matters.Followers.Count(item => item.OfAnotherPost);
        }
        return (counts, ofOthers);
    }

    /// <summary>How many rows of 待办 may be left undone.</summary>
    public async Task<int> CountOptional(CancellationToken ct) =>
        await turns.CountOptional(ct) - (await JoinMatters(InboxBox.Todo, kind: null, ct)).Followers.Count(item => item.Optional);

    private async Task<InboxSlice> ReadHistory(InboxBox box, string? kind, int max, CancellationToken ct)
    {
        var (mine, others) = (await turns.Read(box, kind, max, ct), await ReadPastSources(box, kind, ct));
        return new([.. mine.Items.Concat(others).OrderByDescending(item => item.ArrivedAt).Take(max)], mine.Total + others.Count);
    }

    private async Task<IReadOnlyList<InboxItem>> ReadPastSources(InboxBox box, string? kind, CancellationToken ct)
    {
        List<InboxItem> items = [];
        foreach (var source in sources.Where(each => string.IsNullOrEmpty(kind) || each.Kinds.Contains(kind)))
            items.AddRange((await source.Read(box, DeepestRow, ct)).Items);
        return items.FindAll(item => Matches(item, box, kind));
    }

    // Enterprises and outside bodies are not told which of the bureau's entities belong together.
    private async Task<JoinedMatters> JoinMatters(InboxBox box, string? kind, CancellationToken ct)
    {
        sharingLines ??= db.Caller.May(Permission.ReadClues) ? await LoadSharingLines(ct) : [];
        return new(sharingLines.Where(line => line.Box == GetStoredBox(box) && Matches(line.Item, box, kind)));
    }

    // A source's line belongs to the matter of the entity whose id it has.
    private async Task<List<MatterLine>> LoadSharingLines(CancellationToken ct)
    {
        var lines = (await LoadSourceLines(ct)).SelectMany(box => box.Value.Items.Select(item => (Box: box.Key, Item: item))).ToList();
        var threads = await MatterThreads.LoadThreads(db.Set<TurnRow>(), [.. lines.Select(line => line.Item.Id).Distinct()], ct);
        return
        [
            .. await turns.ListSharingLines([.. threads.Values.Distinct()], ct),
            .. lines.Where(line => threads.ContainsKey(line.Item.Id)).Select(line => new MatterLine(line.Box, threads[line.Item.Id], line.Item)),
        ];
    }

    // Applies 逾期 and the filter by kind here, because sources support neither.
    private async Task<InboxSlice> ReadSources(InboxBox box, string? kind, CancellationToken ct)
    {
        var all = (await LoadSourceLines(ct)).GetValueOrDefault(GetStoredBox(box), InboxSlice.Empty);
        if (box != InboxBox.Overdue && string.IsNullOrEmpty(kind))
            return all;
        var matching = all.Items.Where(item => Matches(item, box, kind)).ToList();
        return new(matching, matching.Count);
    }

    private static InboxBox GetStoredBox(InboxBox box) => box == InboxBox.Overdue ? InboxBox.Todo : box;

    private bool Matches(InboxItem item, InboxBox box, string? kind) =>
        (box != InboxBox.Overdue || (item.DueAt < db.Now && !item.OfAnotherPost)) && (string.IsNullOrEmpty(kind) || item.Kind == kind);

    // One read of the sources serves all boxes of a request.
    private async Task<Dictionary<InboxBox, InboxSlice>> LoadSourceLines(CancellationToken ct)
    {
        if (sourceLines is not null)
            return sourceLines;
        Dictionary<InboxBox, InboxSlice> all = [];
        foreach (var source in sources)
        foreach (var (box, slice) in await LoadOpenBoxes(source, ct))
            all[box] = all.TryGetValue(box, out var earlier) ? new([.. earlier.Items, .. slice.Items], earlier.Total + slice.Total) : slice;
        return sourceLines = all;
    }

    // When results are cached, one read of a source serves the bell, the workbench and the inbox, until a table of that source is written. Nearly all sources
    // are empty, so an empty result is cached for longer. A line whose cause was fixed outside the tables must disappear soon.
    private async Task<Dictionary<InboxBox, InboxSlice>> LoadOpenBoxes(IInboxSource source, CancellationToken ct)
    {
        if (SharedAnswers.Asker is null)
            return await ReadOpen();
        return await db.CacheForAsker($"any of {source.GetType()}", async () => (await LoadCached()).Count > 0, ct, longLived: true) ? await LoadCached() : [];

        Task<Dictionary<InboxBox, InboxSlice>> LoadCached() => db.CacheForAsker($"lines of {source.GetType()}", ReadOpen, ct);

        async Task<Dictionary<InboxBox, InboxSlice>> ReadOpen()
        {
            Dictionary<InboxBox, InboxSlice> slices = [];
            foreach (var box in OpenBoxes)
                if (await source.Read(box, DeepestRow, ct) is { Total: > 0 } slice)
                    slices[box] = slice;
            return slices;
        }
    }
}

/// <summary>One kind of matter in a box, with the number of its lines.</summary>
internal sealed record InboxKind(string Kind, int Count);
