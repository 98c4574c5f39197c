using Qingjian.Cases;
using Qingjian.Matters;
using Qingjian.Monitoring;
using Qingjian.Monitoring.Contract;
using Qingjian.Platform;
using Qingjian.Platform.Cluster;
using Qingjian.Platform.Search;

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
        var law = services.GetRequiredService<ILawInForce>().Book;
        var caughtUp = services.GetRequiredService<CaughtUp>();
        // While a cluster is upgraded machine by machine, the older programs go on storing rows after the first has caught up.
        if (services.GetRequiredService<Node>().Clustered)
            await caughtUp.Forget(stop);
        await caughtUp.Once(
            $"{law.Digest} {law.Calendar.Years.Count()}",
            async () =>
            {
                await services.CatchUpLives(stop);
                await services.CatchUpSearch(stop);
                await services.RecountWaitingDeadlines(stop);
            },
            stop
        );
        await services.HideEarlierInformants(stop);
        await services.AdoptOldDecisions(stop);
    }
}
