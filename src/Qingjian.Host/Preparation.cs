using Qingjian.Matters;
using Qingjian.Monitoring;
using Qingjian.Monitoring.Contract;
using Qingjian.Platform;

namespace Qingjian.Host;

/// <summary>What loggers need not wait for, and what must be done before anything is judged or a page is answered. It is registered last of all that
/// <see cref="IStartsEarly">start early</see>, so it runs when the gateway listens and no other service has started.</summary>
internal sealed class Preparation(IServiceProvider services) : IStartsEarly
{
    private Task? run;

    /// <summary>Does it now, unless it was done.</summary>
    public Task StartingAsync(CancellationToken cancellationToken) => run ??= Run(cancellationToken);

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    private Task Run(CancellationToken stop) =>
        Task.WhenAll(Task.Run(() => BuiltEndpoints.DemandAccessRules(services.GetRequiredService<EndpointDataSource>()), stop), PrepareData(stop));

    private async Task PrepareData(CancellationToken stop)
    {
        await services.RecallRules(stop);
        await services.RecallCalendar(stop);
        await services.RecallStatutes(stop);
        await services.GetRequiredService<DataMigrations>().RunUnfinished(atStart: true, stop);
        await services.RecallStoredQuotes(stop);
        var law = services.GetRequiredService<ILawInForce>().Book;
        await services.GetRequiredService<CaughtUp>().Once($"{law.Digest} {law.Calendar.Years.Count()}", () => services.RecountWaitingDeadlines(stop), stop);
    }
}
