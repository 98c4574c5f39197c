using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;

namespace Qingjian.Platform.Messaging.Inbox;

/// <summary>The caller's part of the <see cref="OpenInboxEntries"/>: the same rows that <see cref="StoredInbox"/> would find in the database.</summary>
internal sealed class KeptInbox(PlatformDb db, OpenInboxEntries open)
{
    /// <summary>Whether the cache can answer now; call this first. It serves only officials who share cached results, so enterprises need no handling
    /// here.</summary>
    public async Task<bool> Serves(CancellationToken ct) => SharedAnswers.Asker == db.Caller && await open.CatchUp(ct);

    /// <summary>The caller's rows in one box of open inbox entries, or in all boxes; of one kind, or of all.</summary>
    public Task<List<FoundInboxEntries>> Mine(InboxBox? box, string? kind, int max, CancellationToken ct)
    {
        var his = Addressed(box == InboxBox.Overdue ? InboxBox.Todo : box);
        var asked = new InboxEntryQuery(row => (string.IsNullOrEmpty(kind) || row.Kind == kind) && his(row), db.Now, max);
        return Seen(asked with { PersonIds = [db.Caller.PersonId, db.Caller.FirstPersonId], OnlyOverdue = box == InboxBox.Overdue }, ct);
    }

    /// <summary>Open inbox entries without the sealed cases and planned visits that the caller may not know of.</summary>
    public async Task<List<FoundInboxEntries>> Seen(InboxEntryQuery asked, CancellationToken ct)
    {
        while (true)
        {
            var secrets = open.Secrets;
            var (knew, hidden) = await db.KeptForAsker("things that are hidden", async () => (secrets, await Hidden(ct)), ct, lasting: true);
            var found = open.Find(asked, knew < secrets ? await Hidden(ct) : hidden);
            // Otherwise something secret may have been added after the hidden entities were read.
            if (open.Secrets == secrets)
                return found;
        }
    }

    /// <summary>Those of the given entities that wait for somebody, but not for the caller. No access filter applies.</summary>
    public List<string> WithOthers(IEnumerable<string> ids)
    {
        var (his, now) = (Addressed(InboxBox.Todo), db.Now);
        return open.Among(ids, entries =>
            Array.Exists(entries, row => row.Box == InboxBox.Todo) && !Array.Exists(entries, row => his(row) && !(row.ShowsFrom > now || row.ShowsUntil <= now))
        );
    }

    private Func<TurnRow, bool> Addressed(InboxBox? box)
    {
        var me = db.Caller;
        return row =>
            (box is null || row.Box == box) && (row.Division.Length == 0 || row.Division.StartsWith(me.Division, StringComparison.Ordinal)) && row.IsFor(me);
    }

    private Task<HashSet<string>> Hidden(CancellationToken ct)
    {
        var mark = db.ScopePerson;
        var sealedCases = db.CaseSeals.Where(seal => !seal.Readers.Contains(mark)).Select(seal => seal.ObjectId);
        return sealedCases.Concat(db.WithheldVisits().Select(visit => visit.ObjectId)).ToHashSetAsync(ct);
    }
}
