using Qingjian.Host.Backup.Library;

namespace Qingjian.Host.Backup;

/// <summary>How much of a disk backups may use. On a disk of their own they may use everything but its reserve. On the data's disk, and in the default folder,
/// which nobody chose for its size, backups are pruned before anything else has to stop.</summary>
internal sealed class BackupRoom(Disks disks, IOptions<BackupOptions> options)
{
    // Above the level at which strangers' uploads stop and the alarm of the disk begins.
    private const int SharedReserves = DiskReserve.TimesForStrangers + 1;

    /// <summary>Creates the default folder; any other folder must already exist.</summary>
    /// <returns>How many times the reserve of its disk a backup leaves free.</returns>
    /// <exception cref="DataFolderException">The folder does not exist, as when a disk is not mounted.</exception>
    public int Prepare(string folder)
    {
        var isDefaultFolder = folder == options.Value.DefaultFolder;
        if (isDefaultFolder)
            Disk.CreatePrivateFolder(folder);
        Disk.DemandFolder(folder);
        return isDefaultFolder || disks.SharesRoomWithData(folder) ? SharedReserves : 1;
    }

    /// <summary>Whether a library on a shared disk has to give up points: it takes more than it leaves free, or will soon have to stop.</summary>
    public static bool IsShortOfRoom(string library, int reserves) =>
        reserves == SharedReserves && !(DiskReserve.HasRoom(library, 0, reserves + 1) && DiskReserve.HasRoom(library, Disk.SizeOf(library), 0));
}
