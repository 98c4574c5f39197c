namespace Qingjian.Host.Backup;

/// <summary>Refuses every request that would change a <see cref="RestoredCopy"/>, and ends that state when a command or another program has confirmed the
/// restore.</summary>
internal sealed class ReadOnlyCopy(HouseStore house, TimeProvider clock, ILogger<ReadOnlyCopy> log) : BackgroundService
{
    private static readonly TimeSpan LookEvery = TimeSpan.FromSeconds(2);

    // People have to sign in to read, and to confirm the restore and the date.
    private static readonly PathString[] Allowed = ["/api/session", "/api/backups/confirm-restore", "/api/server-clock/confirm"];

    /// <summary>Answers 503, so that phones and connected programs keep what they wanted to send.</summary>
    public static Task Guard(HttpContext http, RequestDelegate next) =>
        HttpMethods.IsGet(http.Request.Method)
        || HttpMethods.IsHead(http.Request.Method)
        || !http.RequestServices.GetRequiredService<RestoredCopy>().OnlyReads
        || Array.Exists(Allowed, path => http.Request.Path.StartsWithSegments(path))
            ? next(http)
            : RestoredCopy.Refusal.ToProblem(StatusCodes.Status503ServiceUnavailable).ExecuteAsync(http);

    /// <summary>The numbers are made safe before anything may take one.</summary>
    public static async Task Release(HouseStore house, TimeProvider clock, CancellationToken stop)
    {
        await RestoreMark.Handle(house, clock.GetUtcNow(), stop);
        house.Restored.Release();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(LookEvery);
        while (house.Restored.OnlyReads && await timer.WaitForNextTickAsync(stoppingToken))
            try
            {
                if (await RestoreMark.Unconfirmed(house, stoppingToken) is null)
                    await Release(house, clock, stoppingToken);
            }
            catch (Exception fault) when (!stoppingToken.IsCancellationRequested)
            {
                log.LogWarning(fault, "Whether the restore was confirmed could not be read; trying again.");
            }
    }
}
