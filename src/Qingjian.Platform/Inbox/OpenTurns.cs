using System.Diagnostics;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Qingjian.Platform.Access;
using Qingjian.Platform.Lives;
using Qingjian.Platform.Storage;

namespace Qingjian.Platform.Inbox;

/// <summary>The open turns of the whole installation in memory, for requests that share answers. Every act writes this table, so an answer about all of it
/// would never last. Here only the turns of the things that were written are read again.</summary>
internal sealed class OpenTurns(HouseStore house, IServiceScopeFactory scopes, TimeProvider clock, ILogger<OpenTurns> log)
{
    // For what was written outside the program.
    private static readonly TimeSpan Longest = TimeSpan.FromHours(1);
    private static readonly TimeSpan AfterFault = TimeSpan.FromSeconds(30);

    private readonly Lock gate = new();
    private readonly TurnPiles piles = new();
    private Task reading = Task.CompletedTask;
    private long? failedAt;
    private long moment;
    private DateTimeOffset readAt;

    /// <summary>Grows whenever turns of something secret may have been read. They can come before the news of the write that hides them.</summary>
    public int Secrets { get; private set; }

    /// <summary>No filter of access applies but the hidden things that are given.</summary>
    public List<FoundTurns> Find(TurnQuestion asked, HashSet<string> hidden)
    {
        lock (gate)
            return piles.Find(asked, hidden);
    }

    /// <summary>Those of some things whose open turns meet a condition.</summary>
    public List<string> Among(IEnumerable<string> ids, Func<TurnRow[], bool> condition)
    {
        lock (gate)
            return [.. ids.Where(id => condition(piles.Of(id)))];
    }

    /// <summary>Takes in what was written until now. False when that has failed: the database has to be asked then. A slow reading is waited for,
    /// because hundreds of pages that asked the database meanwhile would keep it from ending.</summary>
    public async Task<bool> CatchUp(CancellationToken stop)
    {
        var arrived = house.Writes.Moment;
        while (true)
        {
            Task awaited;
            lock (gate)
            {
                var fresh = (clock.GetUtcNow() - readAt).Duration() < Longest;
                if (fresh && moment >= arrived)
                    return true;
                if (failedAt is { } at && Stopwatch.GetElapsedTime(at) < AfterFault)
                    return false;
                if (reading.IsCompleted)
                {
                    var (until, written) = house.Writes.TurnsSince(moment);
                    if (fresh && written is [])
                        return true;
                    reading = Task.Run(() => Renew(fresh ? written : null, until), CancellationToken.None);
                }
                awaited = reading;
            }
            await awaited.WaitAsync(stop);
        }
    }

    // Others wait for it, so it goes on when its request is given up.
    private async Task Renew(List<string>? ids, long until)
    {
        try
        {
            var rows = await Read(ids);
            lock (gate)
            {
                foreach (var id in ids ?? [.. piles.Ids])
                    piles.Remove(id);
                foreach (var turns in rows.GroupBy(row => row.ObjectId))
                    piles.Add([.. turns]);
                (moment, readAt) = (until, ids is null ? clock.GetUtcNow() : readAt);
            }
        }
        catch (Exception fault)
        {
            log.LogWarning(fault, "The open turns could not be read; inboxes ask the database meanwhile.");
            lock (gate)
                failedAt = Stopwatch.GetTimestamp();
        }
    }

    private async Task<List<TurnRow>> Read(List<string>? ids)
    {
        await using var scope = scopes.AsHouse();
        var db = scope.ServiceProvider.GetRequiredService<PlatformDb>();
        var open = db.Set<TurnRow>().AsNoTracking().Where(row => row.Box != InboxBox.Done);
        var rows = await (ids is null ? open : open.Where(row => ids.Contains(row.ObjectId))).ToListAsync();
        if (ids is null || await ChangedThing.Secret(db, ids).AnyAsync())
            Secrets++;
        // The turns of one thing, and the things of one kind, have most of their texts in common.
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
