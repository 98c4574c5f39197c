using Microsoft.EntityFrameworkCore.Storage;
using Npgsql;

namespace Qingjian.Platform.Core.Storage;

/// <summary>Reads again where PostgreSQL ended the line: after its restart each kept connection is dead and would cost somebody an error. Nothing is written
/// twice: what changes rows, or runs in a transaction, is told as it failed.</summary>
internal sealed class RetryReads(ExecutionStrategyDependencies dependencies, PostgresServers connections)
    : ExecutionStrategy(dependencies, maxRetryCount: 4, maxRetryDelay: TimeSpan.FromSeconds(1))
{
    // Else whole results would be held in memory, and transactions of our own be refused.
    public override bool RetriesOnFailure => false;

    protected override bool ShouldRetryOn(Exception exception) =>
        exception is NpgsqlException { IsTransient: true }
        && Dependencies.CurrentContext.Context is var context
        && context.Database.CurrentTransaction is null
        && !context.ChangeTracker.HasChanges();

    protected override void OnRetry() => connections.Clear();
}
