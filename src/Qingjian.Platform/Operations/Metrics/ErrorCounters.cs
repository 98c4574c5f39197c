using Microsoft.Data.Sqlite;
using Npgsql;

namespace Qingjian.Platform.Operations.Metrics;

/// <summary>What went wrong in this process since its start, counted for the metrics.</summary>
public static class ErrorCounters
{
    private const int Constraint = 19;
    private static long signIns,
        records;

    internal static long SignIns => Interlocked.Read(ref signIns);

    internal static long Records => Interlocked.Read(ref records);

    /// <summary>Counts a failed sign-in.</summary>
    public static void SignInFailed() => Interlocked.Increment(ref signIns);

    /// <summary>An action and its audit record were not written. That somebody else was quicker, or that the caller went away, does not count as an
    /// error.</summary>
    internal static void RecordFailed(Exception fault)
    {
        var harmless =
            fault is DbUpdateConcurrencyException or OperationCanceledException
            || fault.InnerException is SqliteException { SqliteErrorCode: Constraint } or PostgresException { SqlState: PostgresErrorCodes.UniqueViolation };
        if (!harmless)
            Interlocked.Increment(ref records);
    }
}
