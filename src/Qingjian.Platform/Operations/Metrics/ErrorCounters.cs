using Microsoft.Data.Sqlite;
using Npgsql;

namespace Qingjian.Platform.Operations.Metrics;

/// <summary>What went wrong in this process since its start, counted for the metrics.</summary>
public static class ErrorCounters
{
    private const int ConstraintErrorCode = 19;
    private static long signInFailures,
        auditFailures;

    internal static long SignInFailures => Interlocked.Read(ref signInFailures);

    internal static long AuditFailures => Interlocked.Read(ref auditFailures);

    /// <summary>Counts a failed sign-in.</summary>
    public static void SignInFailed() => Interlocked.Increment(ref signInFailures);

    /// <summary>An action and its audit record were not written. That somebody else was quicker, or that the caller went away, does not count as an
    /// error.</summary>
    internal static void RecordFailed(Exception fault)
    {
        var harmless =
            fault is DbUpdateConcurrencyException or OperationCanceledException
            || fault.InnerException
                is SqliteException { SqliteErrorCode: ConstraintErrorCode }
                    or PostgresException { SqlState: PostgresErrorCodes.UniqueViolation };
        if (!harmless)
            Interlocked.Increment(ref auditFailures);
    }
}
