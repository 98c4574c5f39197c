using System.Collections.Concurrent;
using System.Data.Common;
using System.Diagnostics;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Npgsql;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Tests.Fixtures;

/// <summary>Runs the statements of each request once more on a large installation of <c>bench/whole</c>, and adds their time to the file of
/// <see cref="RouteTimes"/>. <c>QINGJIAN_LARGE_SQLITE</c> names its <c>house.db</c>, and <c>QINGJIAN_LARGE_POSTGRES</c> is a connection to its database.
/// Changes are rolled back, and inserts are left out. The slow statements go into a file beside the times.</summary>
internal sealed class LargeStoreTimes : IStartupFilter
{
    private sealed record Statement(string Sql, DbParameter[] Values);

    private static readonly TimeSpan Slow = TimeSpan.FromMilliseconds(50);
    private readonly AsyncLocal<ConcurrentQueue<Statement>?> ofRequest = new();
    private readonly ConcurrentDictionary<string, TimeSpan> known = new();
    private readonly DbConnection large;
    private readonly string store;

    private LargeStoreTimes(string store, DbContextOptionsBuilder options)
    {
        // The connection of a context has the functions that Entity Framework's queries call.
        var database = new DbContext(options.Options).Database;
        database.OpenConnection();
        (this.store, large) = (store, database.GetDbConnection());
        _ = new DatabaseEvents(NoteStatement, RelationalEventId.CommandExecuting);
    }

    /// <summary>One for each store whose variable is set.</summary>
    public static Dictionary<StorageKind, LargeStoreTimes> All { get; } = Open();

    private static Dictionary<StorageKind, LargeStoreTimes> Open()
    {
        Dictionary<StorageKind, LargeStoreTimes> all = [];
        if (Environment.GetEnvironmentVariable("QINGJIAN_LARGE_SQLITE") is { Length: > 0 } file)
            all[StorageKind.Embedded] = new(
                "SQLite",
                new DbContextOptionsBuilder().UseSqlite($"Data Source={file};Mode=ReadWrite").AddInterceptors(SqliteDurability.Instance)
            );
        if (Environment.GetEnvironmentVariable("QINGJIAN_LARGE_POSTGRES") is { Length: > 0 } address)
            all[StorageKind.Postgres] = new("PostgreSQL", new DbContextOptionsBuilder().UseNpgsql(address));
        return all;
    }

    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) => app => next(app.Use(Time));

    private async Task Time(HttpContext http, RequestDelegate rest)
    {
        var statements = ofRequest.Value = new();
        await rest(http);
        ofRequest.Value = null;
        if (RouteTimes.NameOf(http) is not { } route)
            return;
        var taken = TimeSpan.Zero;
        foreach (var statement in statements.ToArray())
            taken += known.GetOrAdd(statement.Sql, _ => Measure(statement, route));
        RouteTimes.Write($"{store}, statements on the large installation", route, taken);
    }

    private TimeSpan Measure(Statement statement, string route)
    {
        lock (large)
        {
            using var command = large.CreateCommand();
            command.CommandText = statement.Sql;
            command.Parameters.AddRange(statement.Values);
            try
            {
                // The first run may have to read from the disk.
                var taken = Run(command);
                if (taken > Slow && (taken = Run(command)) > Slow)
                    Note(command, $"{route}: {taken.TotalMilliseconds:0} ms");
                return taken;
            }
            catch (DbException fault)
            {
                Note(command, $"{route}: not timed: {fault.Message}");
                return TimeSpan.Zero;
            }
        }
    }

    private void Note(DbCommand command, string heading) =>
        File.AppendAllText($"{RouteTimes.File}.{store}.sql", $"-- {heading}\n{ReadableSql.Of(command)};\n\n");

    private TimeSpan Run(DbCommand command)
    {
        using var undone = command.Transaction = large.BeginTransaction();
        var began = Stopwatch.GetTimestamp();
        using var rows = command.ExecuteReader();
        do while (rows.Read()) { }
        while (rows.NextResult());
        return Stopwatch.GetElapsedTime(began);
    }

    private void NoteStatement(EventData data)
    {
        var command = ((CommandEventData)data).Command;
        if (command.Connection?.GetType() == large.GetType() && !command.CommandText.Contains("INSERT ", StringComparison.Ordinal))
            ofRequest.Value?.Enqueue(new(command.CommandText, [.. command.Parameters.Cast<DbParameter>().Select(Copy)]));

        static DbParameter Copy(DbParameter given) =>
            given is NpgsqlParameter ofPostgres ? ofPostgres.Clone() : new SqliteParameter(given.ParameterName, given.Value);
    }
}
