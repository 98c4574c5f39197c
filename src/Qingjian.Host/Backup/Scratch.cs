using Qingjian.Host.Backup.Library;

namespace Qingjian.Host.Backup;

/// <summary>An empty private folder for the duration of a backup or a drill. Folders left by a killed run are removed by the next run.</summary>
internal sealed class Scratch : IDisposable
{
    private const string LockSuffix = ".held";
    private readonly FileStream lockFile;

    public Scratch(MainDatabase database, BackupOptions options)
    {
        var parentFolder = Path.GetFullPath(
            options.WorkFolder is { Length: > 0 } workFolder ? workFolder : Directory.CreateDirectory(Path.Combine(database.Folder, "tmp")).FullName
        );
        Disk.DemandFolder(parentFolder);
        foreach (var mark in Directory.GetFiles(parentFolder, $"backup-*{LockSuffix}"))
            if (Disk.TryLockFile(mark) is { } staleLock)
                Remove(staleLock);
        Folder = Path.Combine(parentFolder, $"backup-{NewId.Make()}");
        lockFile = new FileStream(Folder + LockSuffix, FileMode.CreateNew, FileAccess.Write, FileShare.None);
        Disk.CreatePrivateFolder(Folder);
    }

    public string Folder { get; }

    public void Dispose() => Remove(lockFile);

    private static void Remove(FileStream mark)
    {
        using (mark)
        {
            if (mark.Name[..^LockSuffix.Length] is var folder && Directory.Exists(folder))
                Directory.Delete(folder, recursive: true);
            File.Delete(mark.Name);
        }
    }
}
