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
    private static readonly TimeSpan AgainAfterFault = TimeSpan.FromHours(1);

    // One run uses one set of folders and one key, whatever is saved on the page meanwhile.
    private readonly BackupOptions set = options.Value;

    public async Task Run(CancellationToken ct)
    {
        await using var lease = await leases.TryTake("backup.schedule", ct);
        if (lease is null)
            return;
        foreach (var killed in UnfinishedBackup.Clear(set.Folder, clock.GetUtcNow()))
            await book.Add(killed, ct);
        if (set.Pace(database.Shared) is not { } every)
            return;
        var (now, last) = (clock.GetUtcNow(), await book.LastScheduled(ct));
        var pause = (last?.Fault ?? last?.Mismatch ?? last?.SecondFault) is not null && every > AgainAfterFault ? AgainAfterFault : every;
        if (last is not null && last.At <= now && now - last.At < pause)
            return;

        var line = last is { Mismatch: null } && BeijingTime.DayOf(last.At) == BeijingTime.DayOf(now) ? last : null;
        var readBack = line?.CheckedAt is null;
        var (note, mismatch) = await Take(now, readBack, sweep: (last?.Fault ?? last?.SecondFault) is not null, ct);
        if (line is not null && (line.Fault is null) == (note.Fault is null))
            await book.Repeat(line.Id, note, ct);
        else
            await book.Add(line = note, ct);
        if (readBack && note.Fault is null)
            await book.Checked(line.Id, mismatch, ct);
        live.Raise("backups");
    }

    private async Task<(BackupNote Note, string? Mismatch)> Take(DateTimeOffset at, bool readBack, bool sweep, CancellationToken ct)
    {
        var (began, place) = (Stopwatch.GetTimestamp(), Path.GetFullPath(set.Folder!));
        long? bytes = null,
            added = null;
        string? fault = null,
            mismatch = null,
            secondFault = null;
        var onOtherDisk = false;
        try
        {
            using var library = await Hold(place);
            await Tidy(library, place, sweep, ct);
            var (name, point, _) = await TakePoint.Into(library, database, settings, set, at, ct);
            (place, bytes, added) = (library.PathOf(name), point.Bytes(), library.Pieces.Added);
            mismatch = Tend(library, name, readBack, ct);
            onOtherDisk = disks.IsOnOtherDisk(place);
            if (mismatch is null && set.SecondFolder is { Length: > 0 } second)
            {
                secondFault = await CopyTo(Path.GetFullPath(second), library, point, readBack, sweep, ct);
                onOtherDisk |= secondFault is null && disks.IsOnOtherDisk(second);
            }
        }
        catch (Exception failed) when (!ct.IsCancellationRequested)
        {
            fault = BackupFaults.Say(failed);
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
    private async Task<string?> CopyTo(string folder, BackupLibrary first, RestorePoint point, bool readBack, bool sweep, CancellationToken ct)
    {
        try
        {
            using var second = await Hold(folder);
            await Tidy(second, folder, sweep, ct);
            second.Pieces.CopyFrom(first.Pieces, point.Files.SelectMany(file => file.Pieces), ct);
            return Tend(second, second.Add(point, ct), readBack, ct);
        }
        catch (Exception failed) when (!ct.IsCancellationRequested)
        {
            return BackupFaults.Say(failed);
        }
    }

    // The previous attempt may have filled the disk with pieces that no point needs. The library of another installation is refused before anything is deleted.
    private async Task Tidy(BackupLibrary library, string below, bool sweep, CancellationToken ct)
    {
        library.LastOf(await BackupContents.FirstEntry(database));
        try
        {
            if (sweep)
                library.Sweep(ct);
            // Older points are not deleted to make room if the latest one was found damaged.
            if (await book.LastScheduled(ct) is not { Mismatch: not null })
                library.MakeRoom(() => BackupRoom.IsShort(Path.Combine(below, set.Library), library.Pieces.Reserves), ct);
        }
        catch (DamagedBackupException)
        {
            // A new backup matters more; the pruning afterwards reports the damage.
        }
    }

    // Old points are deleted only if the new one is not known to be damaged.
    private static string? Tend(BackupLibrary library, string point, bool readBack, CancellationToken ct)
    {
        var mismatch = readBack ? BackupFaults.Say(library.Check([point], mend: true, ct)) : null;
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

    private async Task<BackupLibrary> Hold(string below)
    {
        var reserves = room.Prepare(below);
        await new BackupContents(database, settings).Demand(below, set.Key);
        var library = BackupLibrary.Hold(Path.Combine(below, set.Library), set.Cipher());
        library.Pieces.Reserves = reserves;
        return library;
    }
}
