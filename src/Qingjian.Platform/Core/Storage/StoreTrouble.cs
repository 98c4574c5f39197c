using Microsoft.Data.Sqlite;
using Npgsql;

namespace Qingjian.Platform.Core.Storage;

/// <summary>Distinguishes temporary disk or database trouble from a fault of the program. Inner exceptions are examined too, at any depth.</summary>
public static class StoreTrouble
{
    private const int NoSpace = 28,
        OverQuota = 122,
        InputOutput = 5,
        ReadOnlyDisk = 30;
    private const int Busy = 5,
        ReadOnly = 8,
        DiskError = 10,
        Full = 13,
        CannotOpen = 14;

    /// <summary>Whether a file or a database could not be written for lack of space. Nothing of that write was stored.</summary>
    public static bool IsDiskFull(this Exception fault) =>
        fault
            is IOException { HResult: NoSpace or OverQuota }
                or SqliteException { SqliteErrorCode: Full }
                or PostgresException { SqlState: PostgresErrorCodes.DiskFull }
        || fault.InnerException?.IsDiskFull() == true;

    /// <summary>Whether the database cannot be reached, is starting or stopping, takes no writes or has a failing disk. A write that failed in this way may
    /// still have been stored.</summary>
    public static bool IsStoreAway(this Exception fault) =>
        fault switch
        {
            SqliteException sqlite => sqlite.SqliteErrorCode is Busy or ReadOnly or DiskError or CannotOpen,
            // Class 08 covers connection errors, and 57P a server that is stopping or starting.
            PostgresException postgres => postgres.SqlState
                is ['0', '8', ..]
                    or ['5', '7', 'P', ..]
                    or PostgresErrorCodes.TooManyConnections
                    or PostgresErrorCodes.ReadOnlySqlTransaction
                    or PostgresErrorCodes.IoError,
            IOException { HResult: InputOutput or ReadOnlyDisk } => true,
            NpgsqlException => fault is not NpgsqlOperationInProgressException,
            _ => fault.InnerException?.IsStoreAway() == true,
        };
}
