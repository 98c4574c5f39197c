using System.Threading.Channels;
using Microsoft.Extensions.Hosting;
using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Registry.Imports;

/// <summary>Takes long lists one after the other while people go on. A list whose work broke off is taken again by its owner: what is in stays in.</summary>
internal sealed class TakeImports(IServiceScopeFactory scopes, MainDatabase database, Node node, ILogger<TakeImports> log) : BackgroundService
{
    /// <summary>Work on a batch, with the services of a scope in which its sender acts.</summary>
    public delegate Task Work(IServiceProvider services, CancellationToken ct);

    private readonly Channel<(string Id, Caller Caller, Work Work)> waiting = Channel.CreateUnbounded<(string, Caller, Work)>();

    /// <summary>Puts a list in the line.</summary>
    public void Add(string id, Caller caller, Work work) => waiting.Writer.TryWrite((id, caller, work));

    /// <summary>Names this program among those that share the database, and stays the same over a restart.</summary>
    public string Program { get; } = $"{node.Name} {Path.GetFullPath(database.Folder)}";

    /// <summary>Gives back what this program had claimed when it ended. A start without such claims writes nothing.</summary>
    public override async Task StartAsync(CancellationToken ct)
    {
        const string own = "WHERE claimed_by = @p0 AND working_until IS NOT NULL";
        if (await database.Any($"SELECT 1 FROM registry_import {own}", ct, Program))
            await database.Execute($"UPDATE registry_import SET working_until = NULL {own}", ct, Program);
        await base.StartAsync(ct);
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await foreach (var (id, caller, work) in waiting.Reader.ReadAllAsync(stoppingToken))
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
                await GiveBack(scope.ServiceProvider.GetRequiredService<RegistryDb>(), id);
            }
        }
    }

    // What broke the import may be the database, and a fault that left here would end the program.
    private async Task GiveBack(RegistryDb db, string id)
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
