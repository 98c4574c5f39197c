using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;

namespace Qingjian.Platform.Messaging.Inbox;

/// <summary>The caller's part of the <see cref="OpenInboxEntries"/>: the same rows that <see cref="StoredInbox"/> would find in the database.</summary>
internal sealed class CachedInbox(PlatformDb db, OpenInboxEntries openEntries)
{
    /// <summary>Whether the cache can answer now; call this first. It serves only officials who share cached results, so enterprises need no handling
    /// here.</summary>
    public async Task<bool> CanServe(CancellationToken ct) => SharedAnswers.Asker == db.Caller && await openEntries.CatchUp(ct);

    /// <summary>The caller's rows in one box of open inbox entries, or in all boxes; of one kind, or of all.</summary>
    public Task<List<FoundInboxEntries>> FindMine(InboxBox? box, string? kind, int max, CancellationToken ct)
    {
        var isForCaller = BuildCallerFilter(box == InboxBox.Overdue ? InboxBox.Todo : box);
        var query = new InboxEntryQuery(row => (string.IsNullOrEmpty(kind) || row.Kind == kind) && isForCaller(row), db.Now, max);
        return FindVisible(query with { PersonIds = [db.Caller.PersonId, db.Caller.FirstPersonId], OnlyOverdue = box == InboxBox.Overdue }, ct);
    }

    /// <summary>Open inbox entries without the sealed cases and planned visits that the caller may not know of.</summary>
    public async Task<List<FoundInboxEntries>> FindVisible(InboxEntryQuery query, CancellationToken ct)
    {
        while (true)
        {
            var secretsBefore = openEntries.Secrets;
            var (secretsAtCaching, hidden) = await db.CacheForAsker(
                "things that are hidden",
                async () => (secretsBefore, await LoadHiddenIds(ct)),
                ct,
                longLived: true
            );
            var found = openEntries.Find(query, secretsAtCaching < secretsBefore ? await LoadHiddenIds(ct) : hidden);
            // Otherwise something secret may have been added after the hidden entities were read.
            if (openEntries.Secrets == secretsBefore)
                return found;
        }
    }

    /// <summary>Those of the given entities that wait for somebody, but not for the caller. No access filter applies.</summary>
    public List<string> ListWaitingForOthers(IEnumerable<string> ids)
    {
        var (isForCaller, now) = (BuildCallerFilter(InboxBox.Todo), db.Now);
        return openEntries.FilterIds(ids, entries =>
            Array.Exists(entries, row => row.Box == InboxBox.Todo)
            && !Array.Exists(entries, row => isForCaller(row) && !(row.ShowsFrom > now || row.ShowsUntil <= now))
        );
    }

    private Func<TurnRow, bool> BuildCallerFilter(InboxBox? box)
    {
        var me = db.Caller;
        return row =>
            (box is null || row.Box == box) && (row.Division.Length == 0 || row.Division.StartsWith(me.Division, StringComparison.Ordinal)) && row.IsFor(me);
    }

    private Task<HashSet<string>> LoadHiddenIds(CancellationToken ct)
    {
        var mark = db.ScopePerson;
        var sealedCases = db.CaseSeals.Where(seal => !seal.Readers.Contains(mark)).Select(seal => seal.ObjectId);
        return sealedCases.Concat(db.WithheldVisits().Select(visit => visit.ObjectId)).ToHashSetAsync(ct);
    }
}
