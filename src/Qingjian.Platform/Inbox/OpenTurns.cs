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
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan AfterFault = TimeSpan.FromSeconds(30);

    private readonly Lock gate = new();
    private readonly Dictionary<string, TurnRow[]> things = [];
    private readonly Dictionary<Address, Pile> piles = [];
    private Task reading = Task.CompletedTask;
    private long readingSince;
    private long moment;
    private DateTimeOffset readAt;

    private sealed record Address(InboxBox Box, string Division, Duty? Duty, string People, string NotPeople, string Roles, string? OrganisationId);

    /// <summary>The turns of one address, each with the earlier turns of its thing in the same box.</summary>
    private sealed record Pile(TurnRow Sample, Dictionary<TurnRow, TurnRow[]> Turns);

    /// <summary>Grows whenever turns of something secret may have been read. They can come before the news of the write that hides them.</summary>
    public int Secrets { get; private set; }

    /// <summary>Of each thing the first turn in each box that meets two conditions. No filter of access applies, and nobody may change the rows.</summary>
    /// <param name="addressed">Looks only at the box, the area and whose turn it is.</param>
    /// <param name="shown">Looks at the rest.</param>
    public List<TurnRow> Where(Func<TurnRow, bool> addressed, Func<TurnRow, bool> shown)
    {
        List<TurnRow> found = [];
        Predicate<TurnRow> fits = row => addressed(row) && shown(row);
        lock (gate)
            foreach (var pile in piles.Values.Where(pile => addressed(pile.Sample)))
            foreach (var (row, earlier) in pile.Turns)
                if (shown(row) && !Array.Exists(earlier, fits))
                    found.Add(row);
        return found;
    }

    /// <summary>Those of some things that wait for anybody.</summary>
    public List<string> Waiting(IEnumerable<string> ids)
    {
        lock (gate)
            return [.. ids.Where(id => things.TryGetValue(id, out var turns) && Array.Exists(turns, turn => turn.Box == InboxBox.Todo))];
    }

    /// <summary>Takes in what was written until now. False when that takes long or has failed: the database has to be asked then.</summary>
    public async Task<bool> CatchUp(CancellationToken stop)
    {
        var arrived = house.Writes.Moment;
        while (true)
        {
            Task awaited;
            TimeSpan left;
            lock (gate)
            {
                var fresh = (clock.GetUtcNow() - readAt).Duration() < Longest;
                if (fresh && moment >= arrived)
                    return true;
                if (reading.IsCompleted)
                {
                    var (until, written) = house.Writes.TurnsSince(moment);
                    if (fresh && written is [])
                        return true;
                    (readingSince, reading) = (Stopwatch.GetTimestamp(), Task.Run(() => Renew(fresh ? written : null, until), CancellationToken.None));
                }
                (awaited, left) = (reading, Patience - Stopwatch.GetElapsedTime(readingSince));
            }
            if (left <= TimeSpan.Zero || await Task.WhenAny(awaited, Task.Delay(left, stop)) != awaited)
                return false;
        }
    }

    private static Address AddressOf(TurnRow row) => new(row.Box, row.Division, row.Duty, row.People, row.NotPeople, row.Roles, row.OrganisationId);

    // Others wait for it, so it goes on when its request is given up.
    private async Task Renew(List<string>? ids, long until)
    {
        try
        {
            var rows = await Read(ids);
            lock (gate)
            {
                foreach (var id in ids ?? [.. things.Keys])
                    Remove(id);
                foreach (var turns in rows.GroupBy(row => row.ObjectId))
                    Add([.. turns]);
                (moment, readAt) = (until, ids is null ? clock.GetUtcNow() : readAt);
            }
        }
        catch (Exception fault)
        {
            log.LogWarning(fault, "The open turns could not be read; inboxes ask the database meanwhile.");
            await Task.Delay(AfterFault);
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

    private void Add(TurnRow[] turns)
    {
        things[turns[0].ObjectId] = turns;
        foreach (var row in turns)
        {
            if (!piles.TryGetValue(AddressOf(row), out var pile))
                pile = piles[AddressOf(row)] = new(row, []);
            pile.Turns[row] = Array.FindAll(turns, other => other.ObjectType == row.ObjectType && other.Box == row.Box && other.Ordinal < row.Ordinal);
        }
    }

    private void Remove(string id)
    {
        things.Remove(id, out var turns);
        foreach (var row in turns ?? [])
            if (piles[AddressOf(row)].Turns is var pile && pile.Remove(row) && pile.Count == 0)
                piles.Remove(AddressOf(row));
    }
}
