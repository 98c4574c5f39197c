using System.Collections.Concurrent;
using System.Data.Common;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Microsoft.EntityFrameworkCore.Storage;
using SQLitePCL;

namespace Qingjian.Platform.Core.Storage;

/// <summary>Interrupts the query of a user who has cancelled the request. SQLite by itself would keep reading, and each reload of a slow page would start one
/// more query.</summary>
internal sealed class SqliteInterrupts : DbCommandInterceptor
{
    private readonly ConcurrentDictionary<Guid, CancellationTokenRegistration> registrations = new();

    public static SqliteInterrupts Instance { get; } = new();

    public override ValueTask<InterceptionResult<DbDataReader>> ReaderExecutingAsync(
        DbCommand command,
        CommandEventData eventData,
        InterceptionResult<DbDataReader> result,
        CancellationToken ct = default
    )
    {
        if (
            eventData is { CommandSource: CommandSource.LinqQuery, Context: ModuleDb { Caller.Role: not null } }
            && command is { Transaction: null, Connection: SqliteConnection connection }
        )
            registrations[eventData.CommandId] = ct.Register(() => raw.sqlite3_interrupt(connection.Handle));
        return new(result);
    }

    public override InterceptionResult DataReaderDisposing(DbCommand command, DataReaderDisposingEventData eventData, InterceptionResult result)
    {
        Unregister(eventData.CommandId);
        return result;
    }

    public override Task CommandFailedAsync(DbCommand command, CommandErrorEventData eventData, CancellationToken ct = default)
    {
        Unregister(eventData.CommandId);
        return Task.CompletedTask;
    }

    public override Task CommandCanceledAsync(DbCommand command, CommandEndEventData eventData, CancellationToken ct = default)
    {
        Unregister(eventData.CommandId);
        return Task.CompletedTask;
    }

    /// <summary>Whether an exception comes from an interrupted query.</summary>
    public static bool IsInterrupt(Exception fault) => fault is SqliteException { SqliteErrorCode: raw.SQLITE_INTERRUPT };

    private void Unregister(Guid command)
    {
        if (registrations.TryRemove(command, out var registration))
            registration.Dispose();
    }

    /// <summary>Keeps interrupted queries out of the error log.</summary>
    internal sealed class Detector : IExceptionDetector
    {
        public bool IsCancellation(Exception exception, CancellationToken ct = default) => exception is OperationCanceledException || IsInterrupt(exception);
    }
}
