using Qingjian.Evidence.Verification;

namespace Qingjian.Host.Damage;

/// <summary>Once the database is found damaged, all background work ends, the gateway included, and every request is answered with a notice. Loggers and phones
/// retain their unacknowledged data.</summary>
internal sealed class StopOnDamage(MainDatabase database, List<IHostedService> runningServices, IOptions<HostOptions> host, ILogger<StopOnDamage> log)
    : IHostedLifecycleService
{
    /// <summary>How long startup waits for the database check. The check of a large database continues in the background.</summary>
    private static readonly TimeSpan StartCheckWait = TimeSpan.FromSeconds(3);

    /// <summary>Wraps every hosted service registered so far, so that none starts on a database that is known to be damaged.</summary>
    public static void AddTo(IServiceCollection services)
    {
        List<IHostedService> runningServices = [];
        foreach (var hosted in services.Where(each => each.ServiceType == typeof(IHostedService)).ToList())
            services[services.IndexOf(hosted)] = ServiceDescriptor.Singleton<IHostedService>(all =>
            {
                if (all.GetRequiredService<MainDatabase>().Damage.IsFound)
                    return new IdleService();
                var instance = hosted.ImplementationInstance ?? hosted.ImplementationFactory?.Invoke(all);
                runningServices.Add((IHostedService)(instance ?? ActivatorUtilities.CreateInstance(all, hosted.ImplementationType!)));
                return runningServices[^1];
            });
        services.AddHostedService(all => ActivatorUtilities.CreateInstance<StopOnDamage>(all, runningServices));
    }

    /// <summary>Whether a program that is starting has found its database damaged.</summary>
    public static async Task<bool> IsFoundAtStart(MainDatabase database)
    {
        await Task.WhenAny(Task.Run(() => database.Damage.DetectDamage(database.Kind)), Task.Delay(StartCheckWait));
        return database.Damage.IsFound;
    }

    /// <summary>Whether the database has no tables although the evidence log has entries. Such a database would be mistaken for a new installation.</summary>
    public static async Task<bool> IsLost(MainDatabase database)
    {
        var log = new FileInfo(Path.Combine(database.Folder, DataVerification.LogFolder, "entries.jsonl"));
        if (log is not { Exists: true, Length: > 0 } || await database.HasTable("platform_migration", CancellationToken.None))
            return false;
        database.Damage.NoticeLoss();
        await Console.Error.WriteLineAsync(
            "数据库是空的，但数据目录里已有存证记录。请核对 Storage:Kind 和 Storage:ConnectionString；设置无误的，是数据库已经丢失。"
        );
        return true;
    }

    public Task StartedAsync(CancellationToken ct)
    {
        _ = StopWhenFound();
        return Task.CompletedTask;
    }

    public Task StartingAsync(CancellationToken ct) => Task.CompletedTask;

    public Task StartAsync(CancellationToken ct) => Task.CompletedTask;

    public Task StoppingAsync(CancellationToken ct) => Task.CompletedTask;

    public Task StopAsync(CancellationToken ct) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken ct) => Task.CompletedTask;

    // Stops all services in parallel, so that a slow service does not delay stopping the others.
    private async Task StopWhenFound()
    {
        await database.Damage.Found;
        log.LogCritical("{Notice}", DatabaseDamage.Refusal.Message);
        // The host would treat a service that ends as a crash, and stop serving the pages too.
        host.Value.BackgroundServiceExceptionBehavior = BackgroundServiceExceptionBehavior.Ignore;
        await Task.WhenAll(runningServices.Select(service => Task.Run(() => service.StopAsync(CancellationToken.None))));
    }

    private sealed class IdleService : BackgroundService
    {
        protected override Task ExecuteAsync(CancellationToken stoppingToken) => Task.CompletedTask;
    }
}
