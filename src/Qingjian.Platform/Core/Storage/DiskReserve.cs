namespace Qingjian.Platform.Core.Storage;

/// <summary>A write was not begun because it would take from the reserve of the disk. It counts as a full disk.</summary>
public sealed class DiskReserveException() : IOException("磁盘只剩保留空间，它留给登录和报警使用。请腾出空间或者扩容。", hresult: 28);

/// <summary>Room on a disk that uploads, exports and backups leave free, so that people still sign in, work and are told when it runs out.</summary>
public static class DiskReserve
{
    /// <summary>Uploads of strangers stop while so many times the reserve is still free.</summary>
    public const int TimesForStrangers = 2;

    private const long Usual = 2L << 30,
        LargestBallast = 64L << 20;
    private const int ShareOfSmallDisk = 20;

    // A process has one data folder, and temporary files are opened where no service is at hand.
    private static (string Folder, long Bytes)? chosen;

    /// <summary>Bytes that are kept free on a disk: 2 GB, or a twentieth of a small one, unless the setting <c>Storage:ReserveMegabytes</c> says otherwise
    /// for that of the data folder.</summary>
    public static long Of(DriveInfo disk) =>
        chosen is var (folder, bytes) && Directory.Exists(folder) && new DriveInfo(folder).TotalSize == disk.TotalSize
            ? bytes
            : Math.Min(Usual, disk.TotalSize / ShareOfSmallDisk);

    /// <summary>Whether so many bytes can be written in a folder above the reserve.</summary>
    /// <param name="folder">It exists.</param>
    /// <param name="bytes">To be written.</param>
    /// <param name="reserves">How many times the reserve has to stay free.</param>
    public static bool HasRoom(string folder, long bytes, int reserves = 1) =>
        new DriveInfo(Path.GetFullPath(folder)) is var disk && disk.AvailableFreeSpace - bytes >= reserves * Of(disk);

    /// <exception cref="DiskReserveException">So many bytes would take from the reserve.</exception>
    public static void Demand(string folder, long bytes)
    {
        if (!HasRoom(folder, bytes))
            throw new DiskReserveException();
    }

    /// <summary>Packets of loggers may take from the reserve, but not its last part: the loggers keep what is not answered.</summary>
    /// <exception cref="DiskReserveException">Only that is left.</exception>
    public static void DemandForPackets(string folder)
    {
        if (new DriveInfo(Path.GetFullPath(folder)) is var disk && disk.AvailableFreeSpace < 2 * BallastOf(disk))
            throw new DiskReserveException();
    }

    internal static long BallastOf(DriveInfo disk) => Math.Min(LargestBallast, Of(disk) / 4);

    internal static void Choose(string folder, long megabytes) => chosen = (Path.GetFullPath(folder), megabytes << 20);

    /// <summary>Looks at the disk now and then while a file of unknown length is written.</summary>
    internal sealed class Watch(string folder)
    {
        private const int Every = 1 << 20;
        private long left;

        /// <exception cref="DiskReserveException">The next bytes would take from the reserve.</exception>
        public void Before(int bytes)
        {
            if ((left -= bytes) > 0)
                return;
            Demand(folder, bytes);
            left = Every;
        }
    }
}
