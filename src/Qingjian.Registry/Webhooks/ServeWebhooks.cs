using Microsoft.Extensions.Hosting;
using Qingjian.Platform.Cluster;

namespace Qingjian.Registry.Webhooks;

/// <summary>Serves all subscriptions beside each other, so that a slow receiver holds up nobody else; one worker of the house does it. A delivery that was
/// under way when its program died is sent again: a receiver may get one twice, under the same id.</summary>
internal sealed partial class ServeWebhooks(IServiceScopeFactory scopes, Node node, Leases leases, ClockHold hold, ILogger<ServeWebhooks> log)
    : BackgroundService
{
    private static readonly TimeSpan LookAgain = TimeSpan.FromSeconds(2);
    private readonly Dictionary<string, Task> underWay = [];

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        node.Plays(NodeRoles.Worker) ? leases.Hold("webhooks", KeepServing, stoppingToken) : Task.CompletedTask;

    private async Task KeepServing(CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            if (!hold.IsHeld)
                await Logged(() => Begin(stop), stop);
            await Task.Delay(LookAgain, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        await UnderWay();
    }

    /// <summary>Does all that is due now, and ends when it is through.</summary>
    public async Task Step(CancellationToken stop)
    {
        await UnderWay();
        await Begin(stop);
        await UnderWay();
    }

    private Task UnderWay()
    {
        lock (underWay)
            return Task.WhenAll(underWay.Values);
    }

    private async Task Begin(CancellationToken stop)
    {
        await using var scope = scopes.AsHouse();
        var ids = await scope.ServiceProvider.GetRequiredService<RegistryDb>().Subscribed().Select(hook => hook.Id).ToListAsync(stop);
        lock (underWay)
            foreach (var id in ids.Where(id => underWay.GetValueOrDefault(id)?.IsCompleted != false))
                underWay[id] = Task.Run(() => Logged(() => Serve(id, stop), stop), CancellationToken.None);
    }

    // The subscription is read anew for each delivery: a pause, a new secret or the end of its key holds from the next one on.
    private async Task Serve(string id, CancellationToken stop)
    {
        for (var more = true; more; )
        {
            await using var scope = scopes.AsHouse();
            var services = scope.ServiceProvider;
            if (await services.GetRequiredService<RegistryDb>().Subscribed().AsNoTracking().FirstOrDefaultAsync(each => each.Id == id, stop) is not { } hook)
                return;
            more = hook.State == WebhookState.Active && await services.GetRequiredService<QueueEvents>().Steps(hook, stop);
            more |= await services.GetRequiredService<SendNext>().Try(hook, stop);
        }
    }

    private async Task Logged(Func<Task> work, CancellationToken stop)
    {
        try
        {
            await work();
        }
        catch (Exception fault)
        {
            if (!stop.IsCancellationRequested)
                Failed(fault);
        }
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "Webhooks could not be served; trying again.")]
    private partial void Failed(Exception fault);
}
