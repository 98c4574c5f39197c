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
    private static readonly TimeSpan Longest = TimeSpan.FromHours(1);

    // From this age on, all entries are reloaded in the background, so that no request waits for the reload.
    private static readonly TimeSpan Ageing = TimeSpan.FromMinutes(45);
    private static readonly TimeSpan AfterFault = TimeSpan.FromSeconds(30);

    private readonly Lock gate = new();
    private readonly InboxEntryGroups piles = new();
    private Task reading = Task.CompletedTask;
    private Task<Whole>? next;
    private long? failedAt;
    private long moment;
    private DateTimeOffset readAt;

    /// <summary>All open inbox entries, with the moment of the writes and the time before they were read.</summary>
    private sealed record Whole(List<TurnRow> Rows, long Moment, DateTimeOffset At);

    /// <summary>Increases whenever inbox entries of a secret entity may have been read. They can arrive before the notification of the write that hides
    /// them.</summary>
    public int Secrets { get; private set; }

    /// <summary>No access filter applies, except that the given hidden entities are left out.</summary>
    public List<FoundInboxEntries> Find(InboxEntryQuery asked, HashSet<string> hidden)
    {
        lock (gate)
            return piles.Find(asked, hidden);
    }

    /// <summary>Those of the given entities whose open inbox entries meet a condition.</summary>
    public List<string> Among(IEnumerable<string> ids, Func<TurnRow[], bool> condition)
    {
        lock (gate)
            return [.. ids.Where(id => condition(piles.Of(id)))];
    }

    /// <summary>Loads the writes made until now. Returns false if that failed; the caller must then query the database. A slow load is awaited, because
    /// hundreds of pages querying the database meanwhile would keep it from finishing.</summary>
    public async Task<bool> CatchUp(CancellationToken ct)
    {
        var arrived = database.Writes.Moment;
        while (true)
        {
            Task awaited;
            lock (gate)
            {
                var age = (clock.GetUtcNow() - readAt).Duration();
                if (failedAt is { } at && Stopwatch.GetElapsedTime(at) < AfterFault)
                    return false;
                if (age >= Ageing)
                    next ??= Task.Run(ReadWhole, CancellationToken.None);
                var fresh = age < Longest && next is not { IsCompleted: true };
                if (fresh && moment >= arrived)
                    return true;
                if (reading.IsCompleted)
                {
                    if (fresh && database.Writes.TurnsSince(moment).Ids is [])
                        return true;
                    var whole = fresh ? null : next;
                    reading = Task.Run(() => Renew(whole), CancellationToken.None);
                }
                awaited = reading;
            }
            await awaited.WaitAsync(ct);
        }
    }

    // Other requests wait for this refresh, so it continues when the request that started it is cancelled.
    private async Task Renew(Task<Whole>? begun)
    {
        try
        {
            var whole = begun is null ? null : await begun;
            var (until, ids) = database.Writes.TurnsSince(whole?.Moment ?? moment);
            if (ids is null)
            {
                whole = await ReadWhole();
                (until, ids) = (whole.Moment, []);
            }
            var written = ids is [] ? [] : await Read(ids);
            lock (gate)
            {
                if (whole is not null)
                {
                    Replace([.. piles.Ids], whole.Rows);
                    (readAt, next) = (whole.At, null);
                }
                Replace(ids, written);
                moment = until;
            }
        }
        catch (Exception fault)
        {
            log.LogWarning(fault, "The open turns could not be read; inboxes ask the database meanwhile.");
            lock (gate)
                (failedAt, next) = (Stopwatch.GetTimestamp(), null);
        }
    }

    private void Replace(List<string> ids, List<TurnRow> rows)
    {
        ids.ForEach(piles.Remove);
        foreach (var entries in rows.GroupBy(row => row.ObjectId))
            piles.Add([.. entries]);
    }

    private async Task<Whole> ReadWhole()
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
        if (ids is null || await ChangedEntity.Secret(db, ids).AnyAsync())
            lock (gate)
                Secrets++;
        // The inbox entries of one entity, and the entities of one type, have most of their texts in common.
        Dictionary<string, string> texts = [];
        foreach (var row in rows)
        {
            (row.Division, row.Kind, row.Title, row.FromWhom) = (One(row.Division), One(row.Kind), One(row.Title), One(row.FromWhom));
            (row.State, row.Path, row.Step, row.People) = (One(row.State), One(row.Path), One(row.Step), One(row.People));
        }
        return rows;

        string One(string text) => texts.TryAdd(text, text) ? text : texts[text];
    }
}
