using Microsoft.Extensions.Hosting;

namespace Qingjian.Platform.Core.Storage;

/// <summary>Occupies some space on the disk of the data folder, and releases it when something else has filled the disk despite the reserve. The file has no
/// name, so no backup includes it, and the space is free again when the program ends.</summary>
internal sealed class DiskBallast(MainDatabase database, ILogger<DiskBallast> log) : BackgroundService
{
    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(1);
    private FileStream? ballastFile;

    public override void Dispose()
    {
        ballastFile?.Dispose();
        base.Dispose();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(CheckInterval);
        do try
        {
            AdjustBallast(new DriveInfo(Path.GetFullPath(database.Folder)));
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or ArgumentException)
        {
            log.LogDebug(fault, "No room could be set aside on the disk.");
        }
        while (await timer.WaitForNextTickAsync(stoppingToken));
    }

    private void AdjustBallast(DriveInfo disk)
    {
        var (free, size) = (disk.AvailableFreeSpace, DiskReserve.GetBallastBytes(disk));
        if (ballastFile is not null && free < size / 2)
        {
            ballastFile.Dispose();
            ballastFile = null;
            log.LogWarning("The disk is full; {Bytes} bytes that were set aside are given up.", size);
        }
        else if (ballastFile is null && free > DiskReserve.GetReserveBytes(disk) + size)
            ballastFile = TemporaryFile.CreateBallast(Path.Combine(database.Folder, "tmp"), size);
    }
}
