using Microsoft.Data.Sqlite;
using Npgsql;

namespace Qingjian.Platform.Core.Storage;

/// <summary>Tells what passes when the disk or the database is well again from a fault of the program. Causes are looked at too, however deep.</summary>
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

    /// <summary>Whether a file or a database could not be written for want of room. Nothing of that write was kept.</summary>
    public static bool IsDiskFull(this Exception fault) =>
        fault
            is IOException { HResult: NoSpace or OverQuota }
                or SqliteException { SqliteErrorCode: Full }
                or PostgresException { SqlState: PostgresErrorCodes.DiskFull }
        || fault.InnerException?.IsDiskFull() == true;

    /// <summary>Whether the database cannot be reached, is starting or stopping, takes no writes or has a failing disk. A write that ended so may have been
    /// kept.</summary>
    public static bool IsStoreAway(this Exception fault) =>
        fault switch
        {
            SqliteException sqlite => sqlite.SqliteErrorCode is Busy or ReadOnly or DiskError or CannotOpen,
            // Class 08 is of the connection, 57P of a server that is stopped or started.
            PostgresException said => said.SqlState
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
