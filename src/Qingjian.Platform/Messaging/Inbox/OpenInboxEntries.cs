using System.Diagnostics;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;

namespace Qingjian.Platform.Messaging.Inbox;

/// <summary>The open inbox entries of the whole installation in memory, for requests that share cached results. Every action writes this table, so a cached
/// result for all of it would never last. Here only the entries of the entities that were written are read again.</summary>
internal sealed class OpenInboxEntries(MainDatabase database, IServiceScopeFactory scopes, TimeProvider clock, ILogger<OpenInboxEntries> log)
{
    // Limits the age of the cache, so that writes made outside the program are seen.
    private static readonly TimeSpan MaxAge = TimeSpan.FromHours(1);

    // From this age on, all entries are reloaded in the background, so that no request waits for the reload.
    private static readonly TimeSpan RefreshAge = TimeSpan.FromMinutes(45);
    private static readonly TimeSpan PauseAfterFault = TimeSpan.FromSeconds(30);

    private readonly Lock gate = new();
    private readonly InboxEntryGroups groups = new();
    private Task reading = Task.CompletedTask;
    private Task<Snapshot>? nextSnapshot;
    private long? failedAt;
    private long moment;
    private DateTimeOffset readAt;

    /// <summary>All open inbox entries, with the moment of the writes and the time before they were read.</summary>
    private sealed record Snapshot(List<TurnRow> Rows, long Moment, DateTimeOffset At);

    /// <summary>Increases whenever inbox entries of a secret entity may have been read. They can arrive before the notification of the write that hides
    /// them.</summary>
    public int Secrets { get; private set; }

    /// <summary>No access filter applies, except that the given hidden entities are left out.</summary>
    public List<FoundInboxEntries> Find(InboxEntryQuery asked, HashSet<string> hidden)
    {
        lock (gate)
            return groups.Find(asked, hidden);
    }

    /// <summary>Those of the given entities whose open inbox entries meet a condition.</summary>
    public List<string> FilterIds(IEnumerable<string> ids, Func<TurnRow[], bool> condition)
    {
        lock (gate)
            return [.. ids.Where(id => condition(groups.GetEntries(id)))];
    }

    /// <summary>Loads the writes made until now. Returns false if that failed; the caller must then query the database. A slow load is awaited, because
    /// hundreds of pages querying the database meanwhile would keep it from finishing.</summary>
    public async Task<bool> CatchUp(CancellationToken ct)
    {
        var requestMoment = database.Writes.Moment;
        while (true)
        {
            Task awaited;
            lock (gate)
            {
                var age = (clock.GetUtcNow() - readAt).Duration();
                if (failedAt is { } at && Stopwatch.GetElapsedTime(at) < PauseAfterFault)
                    return false;
                if (age >= RefreshAge)
                    nextSnapshot ??= Task.Run(LoadSnapshot, CancellationToken.None);
                var fresh = age < MaxAge && nextSnapshot is not { IsCompleted: true };
                if (fresh && moment >= requestMoment)
                    return true;
                if (reading.IsCompleted)
                {
                    if (fresh && database.Writes.ListTurnsSince(moment).Ids is [])
                        return true;
                    var snapshot = fresh ? null : nextSnapshot;
                    reading = Task.Run(() => Renew(snapshot), CancellationToken.None);
                }
                awaited = reading;
            }
            await awaited.WaitAsync(ct);
        }
    }

    // Other requests wait for this refresh, so it continues when the request that started it is cancelled.
    private async Task Renew(Task<Snapshot>? pendingSnapshot)
    {
        try
        {
            var snapshot = pendingSnapshot is null ? null : await pendingSnapshot;
            var (until, ids) = database.Writes.ListTurnsSince(snapshot?.Moment ?? moment);
            if (ids is null)
            {
                snapshot = await LoadSnapshot();
                (until, ids) = (snapshot.Moment, []);
            }
            var changedRows = ids is [] ? [] : await Read(ids);
            lock (gate)
            {
                if (snapshot is not null)
                {
                    Replace([.. groups.Ids], snapshot.Rows);
                    (readAt, nextSnapshot) = (snapshot.At, null);
                }
                Replace(ids, changedRows);
                moment = until;
            }
        }
        catch (Exception fault)
        {
            log.LogWarning(fault, "The open turns could not be read; inboxes ask the database meanwhile.");
            lock (gate)
                (failedAt, nextSnapshot) = (Stopwatch.GetTimestamp(), null);
        }
    }

    private void Replace(List<string> ids, List<TurnRow> rows)
    {
        ids.ForEach(groups.Remove);
        foreach (var entries in rows.GroupBy(row => row.ObjectId))
            groups.Add([.. entries]);
    }

    private async Task<Snapshot> LoadSnapshot()
    {
        var (before, at) = (database.Writes.Moment, clock.GetUtcNow());
        return new(await Read(null), before, at);
    }

    private async Task<List<TurnRow>> Read(List<string>? ids)
    {
        await using var scope = scopes.AsSystem();
        var db = scope.ServiceProvider.GetRequiredService<PlatformDb>();
        var open = db.Set<TurnRow>().AsNoTracking().Where(row => row.Box != InboxBox.Done);
        var rows = await (ids is null ? open : open.Where(row => ids.Contains(row.ObjectId))).ToListAsync();
        if (ids is null || await ChangedEntity.QuerySecretIds(db, ids).AnyAsync())
            lock (gate)
                Secrets++;
        // The inbox entries of one entity, and the entities of one type, have most of their texts in common.
        Dictionary<string, string> texts = [];
        foreach (var row in rows)
        {
            (row.Division, row.Kind, row.Title, row.FromWhom) = (Intern(row.Division), Intern(row.Kind), Intern(row.Title), Intern(row.FromWhom));
            (row.State, row.Path, row.Step, row.People) = (Intern(row.State), Intern(row.Path), Intern(row.Step), Intern(row.People));
        }
        return rows;

        string Intern(string text) => texts.TryAdd(text, text) ? text : texts[text];
    }
}
