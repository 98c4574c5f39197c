using System.Diagnostics;
using Qingjian.Host.Backup.Library;
using Qingjian.Platform.Operations.Cluster;
using Qingjian.Platform.Operations.Health;

namespace Qingjian.Host.Backup;

/// <summary>Adds a restore point to the library when one is due, copies it to the second place and prunes both. A day's points share one line of the list, and
/// the first of them is read back in full.</summary>
[Job("自动备份")]
internal sealed class BackUpOnSchedule(
    BackupBook book,
    MainDatabase database,
    Leases leases,
    Disks disks,
    BackupRoom room,
    LiveSignals live,
    IConfiguration settings,
    IOptions<BackupOptions> options,
    TimeProvider clock
) : IRecurringJob
{
    public const string By = "自动";
    private static readonly TimeSpan RetryAfterFault = TimeSpan.FromHours(1);

    // One run uses one set of folders and one key, whatever is saved on the page meanwhile.
    private readonly BackupOptions backupOptions = options.Value;

    public async Task Run(CancellationToken ct)
    {
        await using var lease = await leases.TryTake("backup.schedule", ct);
        if (lease is null)
            return;
        foreach (var interrupted in UnfinishedBackup.RemoveAbandoned(backupOptions.Folder, clock.GetUtcNow()))
            await book.Add(interrupted, ct);
        if (backupOptions.ScheduleInterval(database.Shared) is not { } every)
            return;
        var (now, last) = (clock.GetUtcNow(), await book.FindLastScheduled(ct));
        var interval = (last?.Fault ?? last?.Mismatch ?? last?.SecondFault) is not null && every > RetryAfterFault ? RetryAfterFault : every;
        if (last is not null && last.At <= now && now - last.At < interval)
            return;

        var todaysNote = last is { Mismatch: null } && BeijingTime.DayOf(last.At) == BeijingTime.DayOf(now) ? last : null;
        var readBack = todaysNote?.CheckedAt is null;
        var (note, mismatch) = await TakeBackup(now, readBack, sweep: (last?.Fault ?? last?.SecondFault) is not null, ct);
        if (todaysNote is not null && (todaysNote.Fault is null) == (note.Fault is null))
            await book.AddRun(todaysNote.Id, note, ct);
        else
            await book.Add(todaysNote = note, ct);
        if (readBack && note.Fault is null)
            await book.RecordCheck(todaysNote.Id, mismatch, ct);
        live.Raise("backups");
    }

    private async Task<(BackupNote Note, string? Mismatch)> TakeBackup(DateTimeOffset at, bool readBack, bool sweep, CancellationToken ct)
    {
        var (began, place) = (Stopwatch.GetTimestamp(), Path.GetFullPath(backupOptions.Folder!));
        long? bytes = null,
            added = null;
        string? fault = null,
            mismatch = null,
            secondFault = null;
        var onOtherDisk = false;
        try
        {
            using var library = await OpenForWriting(place);
            await FreeSpace(library, place, sweep, ct);
            var (name, point, _) = await TakePoint.AddTo(library, database, settings, backupOptions, at, ct);
            (place, bytes, added) = (library.PathOf(name), point.Bytes(), library.Pieces.Added);
            mismatch = VerifyAndThinOut(library, name, readBack, ct);
            onOtherDisk = disks.IsOnOtherDisk(place);
            if (mismatch is null && backupOptions.SecondFolder is { Length: > 0 } second)
            {
                secondFault = await CopyToSecondPlace(Path.GetFullPath(second), library, point, readBack, sweep, ct);
                onOtherDisk |= secondFault is null && disks.IsOnOtherDisk(second);
            }
        }
        catch (Exception exception) when (!ct.IsCancellationRequested)
        {
            fault = BackupFaults.Describe(exception);
        }
        var note = new BackupNote
        {
            Id = NewId.Make(),
            At = at,
            MadeBy = By,
            Folder = place,
            Bytes = bytes,
            Seconds = (int)Stopwatch.GetElapsedTime(began).TotalSeconds,
            Fault = fault,
            Runs = 1,
            Added = added,
            SecondFault = secondFault,
            OnOtherDisk = onOtherDisk,
        };
        return (note, mismatch);
    }

    // Copies the point to an independent library, not a mirror, so that whatever is lost or deleted in the first library survives here.
    private async Task<string?> CopyToSecondPlace(string folder, BackupLibrary first, RestorePoint point, bool readBack, bool sweep, CancellationToken ct)
    {
        try
        {
            using var second = await OpenForWriting(folder);
            await FreeSpace(second, folder, sweep, ct);
            second.Pieces.CopyFrom(first.Pieces, point.Files.SelectMany(file => file.Pieces), ct);
            return VerifyAndThinOut(second, second.Add(point, ct), readBack, ct);
        }
        catch (Exception exception) when (!ct.IsCancellationRequested)
        {
            return BackupFaults.Describe(exception);
        }
    }

    // The previous attempt may have filled the disk with pieces that no point needs. The library of another installation is refused before anything is deleted.
    private async Task FreeSpace(BackupLibrary library, string parentFolder, bool sweep, CancellationToken ct)
    {
        library.FindLastPoint(await BackupContents.ReadFirstEntryId(database));
        try
        {
            if (sweep)
                library.Sweep(ct);
            // Older points are not deleted to make room if the latest one was found damaged.
            if (await book.FindLastScheduled(ct) is not { Mismatch: not null })
                library.MakeRoom(() => BackupRoom.IsShortOfRoom(Path.Combine(parentFolder, backupOptions.Library), library.Pieces.Reserves), ct);
        }
        catch (DamagedBackupException)
        {
            // A new backup matters more; the pruning afterwards reports the damage.
        }
    }

    // Old points are deleted only if the new one is not known to be damaged.
    private static string? VerifyAndThinOut(BackupLibrary library, string point, bool readBack, CancellationToken ct)
    {
        var mismatch = readBack ? BackupFaults.Describe(library.Check([point], setAsideDamaged: true, ct)) : null;
        try
        {
            if (mismatch is null)
                library.ThinOut(ct);
            return mismatch;
        }
        catch (DamagedBackupException damaged)
        {
            return damaged.Message;
        }
    }

    private async Task<BackupLibrary> OpenForWriting(string parentFolder)
    {
        var reserves = room.Prepare(parentFolder);
        await new BackupContents(database, settings).EnsureCanBackUp(parentFolder, backupOptions.Key);
        var library = BackupLibrary.OpenForWriting(Path.Combine(parentFolder, backupOptions.Library), backupOptions.CurrentKey());
        library.Pieces.Reserves = reserves;
        return library;
    }
}
