using System.Data.Common;
using System.Runtime.CompilerServices;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore.Diagnostics;

namespace Qingjian.Platform.Core.Storage;

/// <summary>Sets WAL and synchronous=FULL on each connection to the main database file, and reads the answer back: what is committed is on disk.</summary>
internal sealed class SqliteDurability : DbConnectionInterceptor
{
    // The pool hands out the same native connection for query after query, and the settings stay on it.
    private static readonly ConditionalWeakTable<object, object?> ConfiguredHandles = [];

    public static SqliteDurability Instance { get; } = new();

    public static void Apply(SqliteConnection connection)
    {
        if (ConfiguredHandles.TryGetValue(connection.Handle!, out _))
            return;
        using var command = connection.CreateCommand();
        command.CommandText =
            "PRAGMA journal_mode=WAL; PRAGMA synchronous=FULL; PRAGMA busy_timeout=30000; PRAGMA journal_size_limit=33554432; PRAGMA synchronous;";
        using var reader = command.ExecuteReader();
        string? lastValue = null;
        do while (reader.Read())
            lastValue = reader.GetValue(0).ToString();
        while (reader.NextResult());
        if (lastValue != "2")
            throw new InvalidOperationException($"SQLite synchronous is {lastValue}, FULL (2) is required.");
        PinyinOrder.AddTo(connection);
        ConfiguredHandles.AddOrUpdate(connection.Handle!, null);
    }

    public override void ConnectionOpened(DbConnection connection, ConnectionEndEventData eventData) => Apply((SqliteConnection)connection);

    public override Task ConnectionOpenedAsync(DbConnection connection, ConnectionEndEventData eventData, CancellationToken ct = default)
    {
        Apply((SqliteConnection)connection);
        return Task.CompletedTask;
    }
}
