using Qingjian.Platform.Operations.Health;

namespace Qingjian.Host.Backup.Library;

/// <summary>Checks and helpers for the folders that backups are written to.</summary>
internal static class Disk
{
    // The least space to leave free, because the installation itself may be on the same disk.
    private const long MinReserve = 256 << 20;

    /// <exception cref="DataFolderException">The folder does not exist, as when a disk is not mounted.</exception>
    public static void DemandFolder(string folder)
    {
        if (!Directory.Exists(folder))
            throw new DataFolderException($"目录 {folder} 不存在。请挂载它的磁盘或者建立这个目录。");
    }

    /// <exception cref="DataFolderException">Writing this many bytes would fill the disk.</exception>
    public static void DemandRoom(string folder, long bytes, int reserves = 1)
    {
        var disk = new DriveInfo(folder);
        var (free, reserve) = (disk.AvailableFreeSpace, Math.Max(MinReserve, reserves * DiskReserve.GetReserveBytes(disk)));
        if (free < bytes + reserve)
            throw new DataFolderException(
                $"{folder} 所在的磁盘只剩 {HealthPart.FormatSize(free)}，约需 {HealthPart.FormatSize(bytes + reserve)}。请腾出空间或者换一块磁盘。"
            );
    }

    /// <summary>Creates a folder that only its owner can access.</summary>
    public static void CreatePrivateFolder(string folder)
    {
        if (OperatingSystem.IsWindows())
            Directory.CreateDirectory(folder);
        else
            Directory.CreateDirectory(folder, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
    }

    /// <summary>Locks a file until the stream is disposed of or the process ends. Returns null if the file is already locked.</summary>
    public static FileStream? TryLockFile(string file)
    {
        try
        {
            return new FileStream(file, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        }
        catch (IOException fault) when (new DataFolderException("", fault).Held)
        {
            return null;
        }
    }

    public static bool IsWithin(string folder, string path) => Path.GetRelativePath(folder, path).Split(Path.DirectorySeparatorChar)[0] != "..";

    /// <summary>The full path, with every link on the way followed.</summary>
    public static string ResolveRealPath(string path)
    {
        var full = Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));
        if (Path.GetDirectoryName(full) is not { } parent)
            return full;
        var entry = new DirectoryInfo(Path.Combine(ResolveRealPath(parent), Path.GetFileName(full)));
        return entry.Exists && entry.ResolveLinkTarget(returnFinalTarget: true) is { } target ? ResolveRealPath(target.FullName) : entry.FullName;
    }

    public static long SizeOf(string folder) =>
        new DirectoryInfo(folder).EnumerateFiles("*", SearchOption.AllDirectories).Sum(file => file.Exists ? file.Length : 0);
}
