namespace Qingjian.Platform.Core.Storage;

/// <summary>The data folder is on a file system that SQLite cannot trust.</summary>
public sealed class NetworkDiskException(string folder, string fileSystem)
    : IOException(
        $"数据目录 {folder} 在网络磁盘上（{fileSystem}）。内嵌数据库只能放在本机磁盘，否则已应答的报文可能丢失；请用 --Storage:Folder 换到本机目录，或改用 PostgreSQL。 / "
            + $"The data folder is on a network disk ({fileSystem}). The embedded store needs a local disk; choose another folder with --Storage:Folder, or "
            + $"use PostgreSQL."
    );

/// <summary>Checks that a folder is on this machine's own disk: SQLite's locks and syncs mean nothing over a network.</summary>
public static class LocalDisk
{
    private static readonly HashSet<string> NetworkFileSystems = new(StringComparer.Ordinal)
    {
        "nfs",
        "nfs3",
        "nfs4",
        "cifs",
        "smb",
        "smb2",
        "smb3",
        "smbfs",
        "ncpfs",
        "afs",
        "coda",
        "ceph",
        "glusterfs",
        "lustre",
        "beegfs",
        "gpfs",
        "davfs",
        "vboxsf",
        "9p",
        "virtiofs",
        "fuse",
    };

    // FUSE file systems that only pass a local disk through.
    private static readonly HashSet<string> LocalFuse = new(StringComparer.Ordinal) { "fuse.fuse-overlayfs", "fuse.bindfs", "fuse.ntfs-3g" };

    /// <summary>Refuses a folder on a network disk.</summary>
    /// <exception cref="NetworkDiskException">The folder is on a network disk.</exception>
    public static void EnsureLocal(string folder, string mountsFile = "/proc/mounts")
    {
        string mounts;
        try
        {
            mounts = File.ReadAllText(mountsFile);
        }
        // This system has no list of mounts, so the folder cannot be checked and is accepted.
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            return;
        }
        if (NetworkFileSystemOf(ResolveLinks(Path.GetFullPath(folder)), mounts) is { } found)
            throw new NetworkDiskException(folder, found);
    }

    /// <summary>The type of the network file system a path lies on; null when it is none.</summary>
    /// <param name="path">Absolute.</param>
    /// <param name="mounts">Text in the form of <c>/proc/mounts</c>.</param>
    public static string? NetworkFileSystemOf(string path, string mounts)
    {
        var (longest, type) = (-1, "");
        foreach (var line in mounts.Split('\n'))
        {
            var fields = line.Split(' ');
            if (fields.Length < 3)
                continue;
            var mountPoint = Unescape(fields[1]);
            // The last mount on a point is the one that is seen.
            if (mountPoint.Length >= longest && IsUnderMount(mountPoint, path))
                (longest, type) = (mountPoint.Length, fields[2]);
        }
        return NetworkFileSystems.Contains(type) || type.StartsWith("fuse.", StringComparison.Ordinal) && !LocalFuse.Contains(type) ? type : null;
    }

    // A link on a local disk may lead to a shared one.
    private static string ResolveLinks(string path)
    {
        var resolvedPath = Path.GetPathRoot(path)!;
        foreach (var name in path[resolvedPath.Length..].Split(Path.DirectorySeparatorChar, StringSplitOptions.RemoveEmptyEntries))
        {
            resolvedPath = Path.Combine(resolvedPath, name);
            if (Directory.Exists(resolvedPath) && Directory.ResolveLinkTarget(resolvedPath, returnFinalTarget: true) is { } target)
                resolvedPath = ResolveLinks(target.FullName);
        }
        return resolvedPath;
    }

    private static bool IsUnderMount(string mount, string path) => mount == "/" || path == mount || path.StartsWith(mount + "/", StringComparison.Ordinal);

    // Blanks and backslashes are written as octal escapes.
    private static string Unescape(string field)
    {
        if (!field.Contains('\\', StringComparison.Ordinal))
            return field;
        var text = new StringBuilder(field);
        return text.Replace("\\040", " ").Replace("\\011", "\t").Replace("\\012", "\n").Replace("\\134", "\\").ToString();
    }
}
