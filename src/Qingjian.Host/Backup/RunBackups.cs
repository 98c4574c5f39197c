using System.Diagnostics;
using Qingjian.Host.Backup.Library;
using Qingjian.Platform.Operations.Health;

namespace Qingjian.Host.Backup;

/// <summary>Runs the task waiting in the <see cref="BackupQueue"/>. A new backup is checked at once.</summary>
[Job("执行已发起的备份、核验和恢复演练")]
internal sealed class RunBackups(
    BackupQueue queue,
    BackupBook book,
    MainDatabase database,
    Disks disks,
    BackupRoom room,
    IConfiguration settings,
    IOptions<BackupOptions> options,
    TimeProvider clock
) : IRecurringJob
{
    // A backup is checked with the key that it was made with, whatever is saved on the page meanwhile.
    private readonly BackupOptions set = options.Value;

    public async Task Run(CancellationToken ct)
    {
        if (queue.Wish is not { } wish)
            return;
        try
        {
            if (wish.Chore == Chore.Drill)
                await book.Add(await Drill.Of(wish, database, settings, set, clock.GetUtcNow(), ct), ct);
            else if (wish.Chore == Chore.Check || await Make(wish, ct))
            {
                queue.Progress = new(checking: true, (await book.Find(wish.Id, ct))?.Bytes);
                await book.Checked(wish.Id, CheckBackup.Mismatch(wish.Folder, set.Cipher(), queue.Progress, ct), ct);
            }
        }
        finally
        {
            await queue.Clear();
        }
    }

    private async Task<bool> Make(BackupWish wish, CancellationToken ct)
    {
        var (at, began) = (clock.GetUtcNow(), Stopwatch.GetTimestamp());
        long? bytes = null;
        string? fault = null;
        try
        {
            var below = Path.GetDirectoryName(wish.Folder)!;
            var reserves = room.Prepare(below);
            var (here, before) = (Disk.SizeOf(database.Folder), (await book.LastGood(ct))?.Bytes);
            Disk.DemandRoom(below, Math.Max(here, before ?? 0) * 6 / 5, reserves);
            queue.Progress = new(checking: false, database.Kind == StorageKind.Embedded ? here : before);
            (bytes, _) = await MakeBackup.Into(wish.Folder, database, settings, set, at, queue.Progress, ct);
        }
        catch (Exception failed)
        {
            ct.ThrowIfCancellationRequested();
            fault = BackupFaults.Say(failed);
        }
        await book.Add(
            new BackupNote
            {
                Id = wish.Id,
                At = at,
                MadeBy = wish.By,
                Folder = wish.Folder,
                Bytes = bytes,
                Seconds = (int)Stopwatch.GetElapsedTime(began).TotalSeconds,
                Fault = fault,
                OnOtherDisk = fault is null && disks.IsOnOtherDisk(wish.Folder),
            },
            ct
        );
        return fault is null;
    }
}
