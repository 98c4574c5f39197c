using System.Collections.Concurrent;
using System.Data.Common;
using System.Runtime.CompilerServices;
using Microsoft.EntityFrameworkCore.Diagnostics;

namespace Qingjian.Platform.Core.Storage;

/// <summary>Knows which tables were written since a given moment, and in which states the written rows were. A write counts once it is committed.</summary>
internal sealed partial class TableWrites : IDbCommandInterceptor, IDbTransactionInterceptor, ISaveChangesInterceptor
{
    /// <summary>The property by which writes to one table are told apart.</summary>
    public const string StateProperty = "State";

    private const string Wildcard = "*";

    // Writes to inbox entries are distinguished by their entity, and the latest of them are remembered.
    private const string TurnTable = "platform_turn";
    private const string TurnWritePrefix = $"{TurnTable}:#";
    private const int MaxTurns = 10_000;

    private readonly ConcurrentDictionary<string, long> lastWrites = new(StringComparer.Ordinal);
    private readonly ConditionalWeakTable<DbContext, HashSet<string>> uncommitted = [];
    private readonly Queue<(long Moment, string Id)> turnWrites = [];
    private long moment;

    /// <summary>Raised for each write of this program, with the text that <see cref="Note"/> takes in the other programs.</summary>
    public event Action<string>? Own;

    /// <summary>A number that grows with every write.</summary>
    public long Moment => Interlocked.Read(ref moment);

    /// <summary>Whether a table was written after a moment. With a state: whether a row that was or now is in that state may have been written.</summary>
    public bool WasWrittenSince(long then, string table, string? state = null) =>
        LastWriteOf(Wildcard) > then
        || (state is null ? LastWriteOf(table) : Math.Max(LastWriteOf($"{table}:{state}"), LastWriteOf($"{table}:{Wildcard}"))) > then;

    /// <param name="write">Table and state with a colon between them; null when anything may have been written.</param>
    public void Note(string? write)
    {
        lock (turnWrites)
        {
            var now = moment + 1;
            lastWrites[write?.Split(':')[0] ?? Wildcard] = now;
            if (write?.StartsWith(TurnWritePrefix, StringComparison.Ordinal) == true)
                turnWrites.Enqueue((now, write[TurnWritePrefix.Length..]));
            else if (write is not null)
                lastWrites[write] = now;
            if (turnWrites.Count > MaxTurns)
                lastWrites[$"{TurnTable}:{Wildcard}"] = Math.Max(LastWriteOf($"{TurnTable}:{Wildcard}"), turnWrites.Dequeue().Moment);
            // The moment is published last, so that whoever sees it also sees what was written at it.
            Interlocked.Exchange(ref moment, now);
        }
    }

    /// <summary>The present moment, and the entities whose inbox entries were written after an earlier moment; null when it may have been any entity.</summary>
    public (long Moment, List<string>? Ids) ListTurnsSince(long then)
    {
        lock (turnWrites)
            return (
                Moment,
                !WasWrittenSince(then, TurnTable) ? []
                : WasWrittenSince(then, TurnTable, Wildcard) ? null
                : [.. turnWrites.Where(each => each.Moment > then).Select(each => each.Id).Distinct()]
            );
    }

    /// <summary>Records that a context has written rows of a table, in unknown states.</summary>
    public void RecordWrite(DbContext db, string table)
    {
        uncommitted.GetOrCreateValue(db).Add($"{table}:{Wildcard}");
        AfterStatement(db);
    }

    public ValueTask<InterceptionResult<int>> SavingChangesAsync(DbContextEventData eventData, InterceptionResult<int> result, CancellationToken ct = default)
    {
        var writes = uncommitted.GetOrCreateValue(eventData.Context!);
        foreach (var row in eventData.Context!.ChangeTracker.Entries().Where(row => row.State is not EntityState.Unchanged))
        {
            var table = row.Metadata.GetTableName();
            // Without a version the stored row may be in another state than the one that was read.
            if (row.Entity is IVersioned && row.Metadata.FindProperty(StateProperty) is { } state)
                writes.UnionWith([$"{table}:{row.OriginalValues[state]}", $"{table}:{row.CurrentValues[state]}"]);
            else
                writes.Add(row.Entity is Workflows.TurnRow entry ? TurnWritePrefix + entry.ObjectId : $"{table}:{Wildcard}");
        }
        return new(result);
    }

    public ValueTask<int> SavedChangesAsync(SaveChangesCompletedEventData eventData, int result, CancellationToken ct = default)
    {
        AfterStatement(eventData.Context!);
        return new(result);
    }

    public int NonQueryExecuted(DbCommand command, CommandExecutedEventData eventData, int result)
    {
        if (result != 0 && eventData.Context is { } db)
            foreach (Match write in WritePattern().Matches(command.CommandText))
                RecordWrite(db, write.Groups[1].Value);
        return result;
    }

    public ValueTask<int> NonQueryExecutedAsync(DbCommand command, CommandExecutedEventData eventData, int result, CancellationToken ct = default) =>
        new(NonQueryExecuted(command, eventData, result));

    public void TransactionCommitted(DbTransaction transaction, TransactionEndEventData eventData) => Publish(eventData.Context);

    public Task TransactionCommittedAsync(DbTransaction transaction, TransactionEndEventData eventData, CancellationToken ct = default)
    {
        Publish(eventData.Context);
        return Task.CompletedTask;
    }

    // A commit whose reply was lost may have succeeded.
    public Task TransactionFailedAsync(DbTransaction transaction, TransactionErrorEventData eventData, CancellationToken ct = default) =>
        TransactionCommittedAsync(transaction, eventData, ct);

    private long LastWriteOf(string name) => lastWrites.GetValueOrDefault(name);

    private void AfterStatement(DbContext db)
    {
        if (db.Database.CurrentTransaction is null)
            Publish(db);
    }

    private void Publish(DbContext? db)
    {
        if (db is null || !uncommitted.TryGetValue(db, out var writes))
            return;
        foreach (var write in writes)
        {
            Note(write);
            Own?.Invoke(write);
        }
        writes.Clear();
    }

    [GeneratedRegex("""\b(?:INSERT INTO|UPDATE|DELETE FROM)\s+"?([a-z]\w+)""")]
    private static partial Regex WritePattern();
}
