using Qingjian.Evidence.Log;
using Qingjian.Host.Backup.Library;
using Qingjian.Platform.Operations.Health;

namespace Qingjian.Host.Backup;

/// <summary>A manual backup is written as <c>FOLDER.unfinished</c> and renamed only when it is complete. A failed backup is removed. The schedule removes what
/// a killed backup left in the backup folder, and records that backup as failed.</summary>
internal sealed class UnfinishedBackup : IDisposable
{
    private const string Suffix = ".unfinished",
        LockSuffix = ".lock";
    private readonly string target;
    private readonly FileStream? lockFile;

    /// <param name="target">A full path. An empty folder that is there already may be a mount point, so it is filled in place.</param>
    /// <exception cref="DataFolderException">Another program is writing the same backup.</exception>
    public UnfinishedBackup(string target)
    {
        (this.target, Folder) = (target, target);
        if (Directory.Exists(target))
            return;
        Folder = target + Suffix;
        Directory.CreateDirectory(Path.GetDirectoryName(target)!);
        lockFile = Disk.TryLockFile(Folder + LockSuffix) ?? throw new DataFolderException($"另一个程序正在写 {target}。每次备份请用一个新目录。");
        Delete(Folder);
    }

    /// <summary>Where to write.</summary>
    public string Folder { get; }

    /// <summary>Removes the unfinished backups in a backup folder that no process is writing any more.</summary>
    /// <returns>An entry for the list of backups for each one removed.</returns>
    public static IEnumerable<BackupNote> RemoveAbandoned(string? backupFolder, DateTimeOffset now)
    {
        foreach (var mark in Directory.Exists(backupFolder) ? Directory.GetFiles(backupFolder, $"*{Suffix}{LockSuffix}", new EnumerationOptions()) : [])
        {
            if (Disk.TryLockFile(mark) is not { } staleLock)
                continue;
            Remove(staleLock);
            yield return new BackupNote
            {
                Id = NewId.Make(),
                At = now,
                MadeBy = "手动",
                Folder = mark[..^(Suffix + LockSuffix).Length],
                Fault = "备份过程中程序被终止，未完成的文件已清除。请重新备份。",
            };
        }
    }

    public void Finish()
    {
        if (lockFile is null)
            return;
        Directory.Move(Folder, target);
        Durable.SyncFolder(Path.GetDirectoryName(target)!);
    }

    public void Dispose()
    {
        if (lockFile is not null)
            Remove(lockFile);
    }

    private static void Remove(FileStream mark)
    {
        using (mark)
        {
            Delete(mark.Name[..^LockSuffix.Length]);
            File.Delete(mark.Name);
        }
    }

    private static void Delete(string folder)
    {
        if (Directory.Exists(folder))
            Directory.Delete(folder, recursive: true);
    }
}
