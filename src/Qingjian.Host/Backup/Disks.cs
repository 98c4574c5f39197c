using Qingjian.Host.Backup.Library;

namespace Qingjian.Host.Backup;

/// <summary>Finds the file system and the disks on which a folder is stored, as Linux reports them.</summary>
internal sealed class Disks(MainDatabase database)
{
    /// <summary>The table of mounts.</summary>
    public string Mounts { get; set; } = "/proc/self/mountinfo";

    /// <summary>The folder of the block devices by number.</summary>
    public string Blocks { get; set; } = "/sys/dev/block";

    /// <summary>Whether a folder survives the loss of the data's disk. Another partition or volume of that disk does not, nor does a folder in memory.
    /// What cannot be found out counts as no.</summary>
    public bool IsOnOtherDisk(string folder) =>
        MountOf(folder) is { Type: not ("tmpfs" or "ramfs") } folderMount
        && MountOf(database.Folder) is { } data
        && !DisksOf(folderMount.Device).Intersect(DisksOf(data.Device)).Any();

    /// <summary>Whether what is written to a folder takes room from the data.</summary>
    public bool SharesRoomWithData(string folder) => MountOf(folder)?.Device == MountOf(database.Folder)?.Device;

    // The service sees its folders as mounts of their own, so the mount point says nothing; its device does.
    private Mount? MountOf(string folder)
    {
        var realPath = Disk.ResolveRealPath(folder);
        return (File.Exists(Mounts) ? File.ReadAllLines(Mounts) : [])
            .Select(line => line.Split(' '))
            .Select(parts => new Mount(parts[2], parts[4].Replace("\\040", " ", StringComparison.Ordinal), parts[Array.IndexOf(parts, "-") + 1]))
            .Where(mount => Disk.IsWithin(mount.Point, realPath))
            .OrderBy(mount => mount.Point.Length)
            .LastOrDefault();
    }

    // Network storage is not a block device, and counts as a disk of its own.
    private IEnumerable<string> DisksOf(string device) => DisksBelow(Path.Combine(Blocks, device));

    private static IEnumerable<string> DisksBelow(string block)
    {
        var realPath = Disk.ResolveRealPath(block);
        if (File.Exists(Path.Combine(realPath, "partition")))
            return DisksBelow(Path.GetDirectoryName(realPath)!);
        var parts = Path.Combine(realPath, "slaves");
        return Directory.Exists(parts) && Directory.GetFileSystemEntries(parts) is [_, ..] lower ? lower.SelectMany(DisksBelow) : [realPath];
    }

    private sealed record Mount(string Device, string Point, string Type);
}
