using System.Threading.Channels;
using Microsoft.Extensions.Hosting;

namespace Qingjian.Registry.Imports;

/// <summary>Takes long lists one after the other while people go on. A list whose work broke off is taken again by its owner: what is in stays in.</summary>
internal sealed class TakeImports(IServiceScopeFactory scopes, ILogger<TakeImports> log) : BackgroundService
{
    private readonly Channel<(string Id, Caller Caller)> waiting = Channel.CreateUnbounded<(string, Caller)>();

    /// <summary>Puts a list in the line.</summary>
    public void Add(string id, Caller caller) => waiting.Writer.TryWrite((id, caller));

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await foreach (var (id, caller) in waiting.Reader.ReadAllAsync(stoppingToken))
        {
            await using var scope = scopes.CreateAsyncScope();
            scope.ServiceProvider.GetRequiredService<CallerContext>().Current = caller;
            try
            {
                await scope.ServiceProvider.GetRequiredService<TakeImport>().Run(id, stoppingToken);
            }
            catch (Exception fault) when (fault is not OperationCanceledException)
            {
                log.LogError(fault, "Import {Id} broke off.", id);
                await GiveBack(scope.ServiceProvider.GetRequiredService<RegistryDb>(), id, stoppingToken);
            }
        }
    }

    // What broke the import may be the database, and a fault that left here would end the program.
    private async Task GiveBack(RegistryDb db, string id, CancellationToken stop)
    {
        try
        {
            await db.Forget();
            await db.Imports.Where(b => b.Id == id).ExecuteUpdateAsync(set => set.SetProperty(b => b.WorkingUntil, (DateTimeOffset?)null), stop);
        }
        catch (Exception fault) when (fault is not OperationCanceledException)
        {
            log.LogError(fault, "Import {Id} counts as running until its time is over.", id);
        }
    }
}
