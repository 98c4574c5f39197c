using Qingjian.Platform.Files.EvidenceLog;

namespace Qingjian.Host.Backup;

/// <summary>Refuses every request that would change a <see cref="RestoredCopy"/>, and ends that state once the restore is confirmed: on the page, by a
/// command or in another program.</summary>
internal sealed class ReadOnlyCopy(MainDatabase database, ClockHold hold, IConfiguration settings, TimeProvider clock, ILogger<ReadOnlyCopy> log) : BackgroundService
{
    private static readonly TimeSpan LookEvery = TimeSpan.FromSeconds(2);

    // People have to sign in to read, and to confirm the restore and the date.
    private static readonly PathString[] Allowed = ["/api/session", "/api/backups/confirm-restore", "/api/server-clock/confirm"];

    private readonly SemaphoreSlim mutex = new(1, 1);

    /// <summary>Answers 503, so that phones and connected programs keep what they wanted to send. It stands after the routing.</summary>
    public static Task Guard(HttpContext http, RequestDelegate next) =>
        !http.RequestServices.GetRequiredService<RestoredCopy>().OnlyReads
        || ReadingCalls.Includes(http)
        || Array.Exists(Allowed, path => http.Request.Path.StartsWithSegments(path))
            ? next(http)
            : RestoredCopy.Refusal.WithStatus(StatusCodes.Status503ServiceUnavailable).ExecuteAsync(http);

    /// <summary>The numbers are made safe before anything may take one. They go on from the time of day, so a held clock keeps the copy waiting.</summary>
    public async Task ReleaseIfConfirmed(CancellationToken ct)
    {
        await mutex.WaitAsync(ct);
        try
        {
            if (!database.Restored.OnlyReads || hold.IsHeld || await RestoreMark.Unconfirmed(database, ct) is not null)
                return;
            if (await RestoreMark.Confirmed(database, ct) is [_, ..] backups)
                SetCheckpointsAside(backups.Max());
            await RestoreMark.Handle(database, clock.GetUtcNow(), ct);
            database.Restored.Release();
        }
        finally
        {
            mutex.Release();
        }
    }

    // A second place on another disk outlives the original. What that signed after the backup is lost, and the log could never go on beside it.
    private void SetCheckpointsAside(DateTimeOffset backupAt)
    {
        if (settings.GetSection("Evidence").Get<LogOptions>()?.GivenPlaceOf(database) is not { } place || !Directory.Exists(place))
            return;
        foreach (
            var checkpoint in Directory.GetFiles(place, "checkpoint*").Where(file => !Path.GetFileName(file).Contains(".before-", StringComparison.Ordinal))
        )
        {
            var aside = $"{checkpoint}.before-{BeijingTime.ClockOf(backupAt):yyyyMMddHHmmss}";
            File.Move(checkpoint, aside, overwrite: true);
            log.LogWarning("The last checkpoint of the original is kept as {File}. It proves which entries came after the backup.", aside);
        }
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(LookEvery);
        while (database.Restored.OnlyReads && await timer.WaitForNextTickAsync(stoppingToken))
            try
            {
                await ReleaseIfConfirmed(stoppingToken);
            }
            catch (Exception fault) when (!stoppingToken.IsCancellationRequested)
            {
                log.LogWarning(fault, "The restored copy could not be released; trying again.");
            }
    }

    public override void Dispose()
    {
        mutex.Dispose();
        base.Dispose();
    }
}
