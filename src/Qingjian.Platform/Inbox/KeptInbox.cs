using Microsoft.EntityFrameworkCore;
using Qingjian.Platform.Edge;
using Qingjian.Platform.Lives;
using Qingjian.Platform.Storage;

namespace Qingjian.Platform.Inbox;

/// <summary>The caller's part of the <see cref="OpenTurns"/>: the same rows that <see cref="TurnInbox"/> would find in the database.</summary>
internal sealed class KeptInbox(PlatformDb db, OpenTurns open)
{
    /// <summary>Whether it can answer now; ask this first. It serves only officials who share answers, so no enterprise has to be looked at here.</summary>
    public async Task<bool> Serves(CancellationToken stop) => SharedAnswers.Asker == db.Caller && await open.CatchUp(stop);

    /// <summary>His lines in a box of open turns, or in all of them.</summary>
    public Task<List<TurnRow>> Mine(InboxBox? box, CancellationToken stop)
    {
        var (me, now) = (db.Caller, db.Now);
        var (mark, former) = ($"|{me.PersonId}|", $"|{me.FormerPersonId ?? me.PersonId}|");
        return Seen(
            row =>
                (box is null || row.Box == box)
                && (row.Division.Length == 0 || row.Division.StartsWith(me.Division, StringComparison.Ordinal))
                // Most piles are other people's, and are passed over before the dearer test.
                && (row.People.Length == 0 || row.People.Contains(mark, StringComparison.Ordinal))
                && row.IsFor(me)
                && !row.NotPeople.Contains(former, StringComparison.Ordinal),
            row => !(row.ShowsFrom > now || row.ShowsUntil <= now),
            stop
        );
    }

    /// <summary><see cref="OpenTurns.Where"/> without the sealed cases and planned visits of which he may not know.</summary>
    public async Task<List<TurnRow>> Seen(Func<TurnRow, bool> addressed, Func<TurnRow, bool> shown, CancellationToken stop)
    {
        // The rows come first: what became secret while they were read is then hidden too.
        var rows = open.Where(addressed, shown);
        if (rows.Count == 0)
            return rows;
        var (mark, secrets) = (db.ScopePerson, open.Secrets);
        var unseen = db
            .CaseSeals.Where(seal => !seal.Readers.Contains(mark))
            .Select(seal => seal.ObjectId)
            .Concat(db.WithheldVisits().Select(visit => visit.ObjectId));
        var (knew, hidden) = await db.KeptForAsker("things that are hidden", async () => (secrets, await unseen.ToHashSetAsync(stop)), stop, lasting: true);
        if (knew < secrets)
            hidden = await unseen.ToHashSetAsync(stop);
        if (hidden.Count > 0)
            rows.RemoveAll(row => hidden.Contains(row.ObjectId));
        return rows;
    }

    /// <summary>Those of some things that wait for somebody, but not for him.</summary>
    public async Task<List<string>> WithOthers(IEnumerable<string> ids, CancellationToken stop) =>
        [.. open.Waiting(ids).Except((await Mine(InboxBox.Todo, stop)).Select(row => row.ObjectId))];
}
