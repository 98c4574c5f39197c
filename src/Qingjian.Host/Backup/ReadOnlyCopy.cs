using Qingjian.Platform.Files.EvidenceLog;

namespace Qingjian.Host.Backup;

/// <summary>Refuses every request that would change a <see cref="RestoredCopy"/>, and ends that state once the restore is confirmed: on the page, by a
/// command or in another program.</summary>
internal sealed class ReadOnlyCopy(MainDatabase database, ClockHold hold, IConfiguration settings, TimeProvider clock, ILogger<ReadOnlyCopy> log)
    : BackgroundService
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(2);

    // People have to sign in to read, and to confirm the restore and the date.
    private static readonly PathString[] AllowedPaths = ["/api/session", "/api/backups/confirm-restore", "/api/server-clock/confirm"];

    private readonly SemaphoreSlim mutex = new(1, 1);

    /// <summary>Answers 503, so that phones and connected programs retain their unsent data. Runs after routing.</summary>
    public static Task Guard(HttpContext http, RequestDelegate next) =>
        !http.RequestServices.GetRequiredService<RestoredCopy>().OnlyReads
        || ReadingCalls.Includes(http)
        || Array.Exists(AllowedPaths, path => http.Request.Path.StartsWithSegments(path))
            ? next(http)
            : RestoredCopy.Refusal.WithStatus(StatusCodes.Status503ServiceUnavailable).ExecuteAsync(http);

    /// <summary>Raises the serial numbers before any can be issued. They continue from the current time, so the copy stays read-only while the clock is on
    /// hold.</summary>
    public async Task ReleaseIfConfirmed(CancellationToken ct)
    {
        await mutex.WaitAsync(ct);
        try
        {
            if (!database.Restored.OnlyReads || hold.IsHeld || await RestoreMark.FindUnconfirmed(database, ct) is not null)
                return;
            if (await RestoreMark.ListConfirmed(database, ct) is [_, ..] backups)
                SetCheckpointsAside(backups.Max());
            await RestoreMark.Handle(database, clock.GetUtcNow(), ct);
            database.Restored.Release();
        }
        finally
        {
            mutex.Release();
        }
    }

    // The second checkpoint folder, on another disk, survives the original installation. Entries signed after the backup are lost, so the restored log could
    // never continue from those checkpoints.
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
        using var timer = new PeriodicTimer(PollInterval);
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
