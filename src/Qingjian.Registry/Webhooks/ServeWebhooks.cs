using Microsoft.Extensions.Hosting;
using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Registry.Webhooks;

/// <summary>Serves all subscriptions in parallel, so that a slow receiver holds up nobody else; one worker of the installation does this. A delivery that was
/// under way when its process died is sent again: a receiver may get it twice, under the same id.</summary>
internal sealed partial class ServeWebhooks(IServiceScopeFactory scopes, Node node, Leases leases, ClockHold hold, ILogger<ServeWebhooks> log)
    : BackgroundService
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(2);
    private readonly Dictionary<string, Task> runningTasks = [];

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        node.HasAnyRole(NodeRoles.Worker) ? leases.Hold("webhooks", KeepServing, stoppingToken) : Task.CompletedTask;

    private async Task KeepServing(CancellationToken ct)
    {
        while (!ct.IsCancellationRequested)
        {
            if (!hold.IsHeld)
                await RunAndLogFailure(() => StartServing(ct), ct);
            await Task.Delay(PollInterval, ct).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        await WaitForRunning();
    }

    /// <summary>Sends everything that is due now, and returns when that is done.</summary>
    public async Task ServeOnce(CancellationToken ct)
    {
        await WaitForRunning();
        await StartServing(ct);
        await WaitForRunning();
    }

    private Task WaitForRunning()
    {
        lock (runningTasks)
            return Task.WhenAll(runningTasks.Values);
    }

    private async Task StartServing(CancellationToken ct)
    {
        await using var scope = scopes.AsSystem();
        var ids = await scope.ServiceProvider.GetRequiredService<RegistryDb>().ActiveSubscriptions().Select(hook => hook.Id).ToListAsync(ct);
        lock (runningTasks)
            foreach (var id in ids.Where(id => runningTasks.GetValueOrDefault(id)?.IsCompleted != false))
                runningTasks[id] = Task.Run(() => RunAndLogFailure(() => Serve(id, ct), ct), CancellationToken.None);
    }

    // The subscription is reloaded for each delivery, so a pause, a new secret or the end of its key applies from the next one.
    private async Task Serve(string id, CancellationToken ct)
    {
        for (var more = true; more; )
        {
            await using var scope = scopes.AsSystem();
            var services = scope.ServiceProvider;
            if (
                await services.GetRequiredService<RegistryDb>().ActiveSubscriptions().AsNoTracking().FirstOrDefaultAsync(each => each.Id == id, ct)
                is not { } hook
            )
                return;
            more = hook.State == WebhookState.Active && await services.GetRequiredService<QueueEvents>().QueueSteps(hook, ct);
            more |= await services.GetRequiredService<SendNext>().TrySend(hook, ct);
        }
    }

    private async Task RunAndLogFailure(Func<Task> work, CancellationToken ct)
    {
        try
        {
            await work();
        }
        catch (Exception fault)
        {
            if (!ct.IsCancellationRequested)
                LogFailure(fault);
        }
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "Webhooks could not be served; trying again.")]
    private partial void LogFailure(Exception fault);
}
