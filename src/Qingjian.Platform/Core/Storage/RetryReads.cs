using Microsoft.EntityFrameworkCore.Storage;
using Npgsql;

namespace Qingjian.Platform.Core.Storage;

/// <summary>Retries a read when PostgreSQL closed the connection: after a restart of the server every pooled connection is dead and would cause an error for
/// somebody. Nothing is written twice: a command that changes rows, or runs in a transaction, reports its failure.</summary>
internal sealed class RetryReads(ExecutionStrategyDependencies dependencies, PostgresServers connections)
    : ExecutionStrategy(dependencies, maxRetryCount: 4, maxRetryDelay: TimeSpan.FromSeconds(1))
{
    // If this were true, whole results would be buffered in memory and our own transactions would be refused.
    public override bool RetriesOnFailure => false;

    protected override bool ShouldRetryOn(Exception exception) =>
        exception is NpgsqlException { IsTransient: true }
        && Dependencies.CurrentContext.Context is var context
        && context.Database.CurrentTransaction is null
        && !context.ChangeTracker.HasChanges();

    protected override void OnRetry() => connections.Clear();
}
