using System.Data.Common;
using Npgsql;

namespace Qingjian.Monitoring.Ingestion.Storage;

internal static class StoreFaults
{
    /// <summary>Whether a store broke or went away, so that it is to be opened anew. A connection that broke while it was idle says so as an invalid
    /// operation.</summary>
    public static bool IsStoreFault(this Exception fault) =>
        fault is DbException or IOException or InvalidDataException or InvalidOperationException or TimeoutException;

    /// <summary>Whether the engine says that what it was to read is damaged. Asking again does not help then.</summary>
    public static bool IsDamage(this Exception fault) =>
        fault is StoreException { SqliteErrorCode: SQLitePCL.raw.SQLITE_CORRUPT } or PostgresException { SqlState: PostgresErrorCodes.DataCorrupted }
        // PostgreSQL 12 has no code of its own for a long value whose pieces are missing or do not unpack.
        || fault
            is PostgresException
            {
                SqlState: PostgresErrorCodes.InternalError,
                Routine: "toast_fetch_datum" or "toast_fetch_datum_slice" or "toast_decompress_datum"
            };
}
