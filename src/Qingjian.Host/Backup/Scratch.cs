using Qingjian.Host.Backup.Library;

namespace Qingjian.Host.Backup;

/// <summary>An empty private folder for the duration of a backup or a drill. Folders left by a killed run are removed by the next run.</summary>
internal sealed class Scratch : IDisposable
{
    private const string Held = ".held";
    private readonly FileStream held;

    public Scratch(MainDatabase database, BackupOptions options)
    {
        var below = Path.GetFullPath(options.WorkFolder is { Length: > 0 } own ? own : Directory.CreateDirectory(Path.Combine(database.Folder, "tmp")).FullName);
        Disk.DemandFolder(below);
        foreach (var mark in Directory.GetFiles(below, $"backup-*{Held}"))
            if (Disk.TryHold(mark) is { } left)
                Remove(left);
        Folder = Path.Combine(below, $"backup-{NewId.Make()}");
        held = new FileStream(Folder + Held, FileMode.CreateNew, FileAccess.Write, FileShare.None);
        Disk.MakePrivate(Folder);
    }

    public string Folder { get; }

    public void Dispose() => Remove(held);

    private static void Remove(FileStream mark)
    {
        using (mark)
        {
            if (mark.Name[..^Held.Length] is var folder && Directory.Exists(folder))
                Directory.Delete(folder, recursive: true);
            File.Delete(mark.Name);
        }
    }
}
