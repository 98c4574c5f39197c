using System.Threading.Channels;
using Microsoft.Extensions.Hosting;
using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Registry.Imports;

/// <summary>Runs large imports in the background, one after the other. After a failure the committed rows remain, and the owner starts the import
/// again.</summary>
internal sealed class TakeImports(IServiceScopeFactory scopes, MainDatabase database, Node node, ILogger<TakeImports> log) : BackgroundService
{
    /// <summary>Work on a batch, with the services of a scope whose caller is the user who queued it.</summary>
    public delegate Task Work(IServiceProvider services, CancellationToken ct);

    private readonly Channel<(string Id, Caller Caller, Work Work)> queue = Channel.CreateUnbounded<(string, Caller, Work)>();

    /// <summary>Queues the work on a batch.</summary>
    public void Add(string id, Caller caller, Work work) => queue.Writer.TryWrite((id, caller, work));

    /// <summary>Names this program among those that share the database, and stays the same over a restart.</summary>
    public string Program { get; } = $"{node.Name} {Path.GetFullPath(database.Folder)}";

    /// <summary>Releases the batches that this program still had claimed when it last stopped. A start without such claims writes nothing.</summary>
    public override async Task StartAsync(CancellationToken ct)
    {
        const string whereClaimedHere = "WHERE claimed_by = @p0 AND working_until IS NOT NULL";
        if (await database.Any($"SELECT 1 FROM registry_import {whereClaimedHere}", ct, Program))
            await database.Execute($"UPDATE registry_import SET working_until = NULL {whereClaimedHere}", ct, Program);
        await base.StartAsync(ct);
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await foreach (var (id, caller, work) in queue.Reader.ReadAllAsync(stoppingToken))
        {
            await using var scope = scopes.CreateAsyncScope();
            scope.ServiceProvider.GetRequiredService<CallerContext>().Current = caller;
            try
            {
                await work(scope.ServiceProvider, stoppingToken);
            }
            catch (Exception fault) when (fault is not OperationCanceledException)
            {
                log.LogError(fault, "Import {Id} broke off.", id);
                await ReleaseBatch(scope.ServiceProvider.GetRequiredService<RegistryDb>(), id);
            }
        }
    }

    // Catches its own failures: the database may be what broke the import, and an exception escaping from here would stop the program.
    private async Task ReleaseBatch(RegistryDb db, string id)
    {
        try
        {
            await db.DiscardChanges();
            await ImportBatch.Release(id, db);
        }
        catch (Exception fault) when (fault is not OperationCanceledException)
        {
            log.LogError(fault, "Import {Id} counts as running until its time is over.", id);
        }
    }
}
