using System.Diagnostics;
using Qingjian.Platform.Live;
using Qingjian.Platform.Running;
using Qingjian.Platform.Schedule;
using Qingjian.Platform.Storage;

namespace Qingjian.Host.Backup;

/// <summary>A backup to be made, or one to be checked.</summary>
/// <param name="By">Who wants it made; null where it is there and only checked.</param>
internal sealed record BackupWish(string Id, string Folder, string? By);

/// <summary>The one wish that this program works on. It is kept nowhere else: written down, it would be part of the backup and come back with a
/// restore.</summary>
internal sealed class BackupQueue
{
    private BackupWish? wish;

    public BackupWish? Wish => Volatile.Read(ref wish);

    public bool Take(BackupWish wanted) => Interlocked.CompareExchange(ref wish, wanted, null) is null;

    public void Clear() => Volatile.Write(ref wish, null);
}

/// <summary>Makes the backup that was asked for on the page, and checks every byte of it.</summary>
[Job("制作、核验页面上发起的备份")]
internal sealed class RunBackups(BackupQueue queue, BackupBook book, HouseStore house, IConfiguration settings, LiveSignals live, TimeProvider clock)
    : IRecurring
{
    private const int FaultsNamed = 3;

    public async Task Run(CancellationToken stop)
    {
        if (queue.Wish is not { } wish)
            return;
        try
        {
            if (wish.By is null || await Make(wish, wish.By, stop))
                await book.Checked(wish.Id, Mismatch(wish.Folder), stop);
        }
        finally
        {
            queue.Clear();
            live.Raise("backups");
        }
    }

    private async Task<bool> Make(BackupWish wish, string by, CancellationToken stop)
    {
        var (at, began, fresh) = (clock.GetUtcNow(), Stopwatch.GetTimestamp(), !Directory.Exists(wish.Folder));
        long? bytes = null;
        string? fault = null;
        try
        {
            await DemandRoom(Path.GetDirectoryName(wish.Folder)!, stop);
            (bytes, _) = await MakeBackup.Into(wish.Folder, house, settings, at);
        }
        catch (Exception failed) when (failed is not OperationCanceledException)
        {
            fault = failed is UnauthorizedAccessException ? $"没有权限写 {wish.Folder}。请把备份目录交给运行清鉴的用户。" : failed.Message;
            // Half a backup is of no use, and holds keys.
            if (fresh && Directory.Exists(wish.Folder))
                Directory.Delete(wish.Folder, recursive: true);
        }
        await book.Add(
            new BackupNote
            {
                Id = wish.Id,
                At = at,
                MadeBy = by,
                Folder = wish.Folder,
                Bytes = bytes,
                Seconds = (int)Stopwatch.GetElapsedTime(began).TotalSeconds,
                Fault = fault,
            },
            stop
        );
        return fault is null;
    }

    // A click must not fill a disk that the house itself may live on.
    private async Task DemandRoom(string below, CancellationToken stop)
    {
        if (!Directory.Exists(below))
            throw new DataFolderException($"备份目录 {below} 不存在。请挂载备份盘或者建立这个目录。");
        var need = Math.Max(MakeBackup.SizeOf(house.Folder), (await book.LastGood(stop))?.Bytes ?? 0) * 6 / 5;
        if (new DriveInfo(below).AvailableFreeSpace is var free && free < need)
            throw new DataFolderException($"备份盘只剩 {HealthPart.Size(free)}，约需 {HealthPart.Size(need)}。请移走旧的备份后再试。");
    }

    private static string? Mismatch(string folder)
    {
        try
        {
            var report = CheckBackup.Of(folder);
            var named = report.Faults.Take(FaultsNamed).Select(fault => $"{fault.Place} {fault.What}");
            return report.FaultCount == 0 ? null : $"{report.FaultCount} 处不符：{string.Join("；", named)}";
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            return fault.Message;
        }
    }
}
