using Microsoft.Extensions.Hosting;

namespace Qingjian.Platform.Core.Storage;

/// <summary>Occupies some space on the disk of the data folder, and releases it when something else has filled the disk despite the reserve. The file has no
/// name, so no backup includes it, and the space is free again when the program ends.</summary>
internal sealed class DiskBallast(MainDatabase database, ILogger<DiskBallast> log) : BackgroundService
{
    private static readonly TimeSpan Every = TimeSpan.FromSeconds(1);
    private FileStream? held;

    public override void Dispose()
    {
        held?.Dispose();
        base.Dispose();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Every);
        do try
        {
            Look(new DriveInfo(Path.GetFullPath(database.Folder)));
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or ArgumentException)
        {
            log.LogDebug(fault, "No room could be set aside on the disk.");
        }
        while (await timer.WaitForNextTickAsync(stoppingToken));
    }

    private void Look(DriveInfo disk)
    {
        var (free, size) = (disk.AvailableFreeSpace, DiskReserve.BallastOf(disk));
        if (held is not null && free < size / 2)
        {
            held.Dispose();
            held = null;
            log.LogWarning("The disk is full; {Bytes} bytes that were set aside are given up.", size);
        }
        else if (held is null && free > DiskReserve.Of(disk) + size)
            held = TemporaryFile.Taking(Path.Combine(database.Folder, "tmp"), size);
    }
}
