namespace Qingjian.Platform.Core.Storage;

/// <summary>A write was not begun because it would take from the reserve of the disk. It counts as a full disk.</summary>
public sealed class DiskReserveException() : IOException("磁盘只剩保留空间，仅供登录和报警使用。请腾出空间或扩容。", hresult: 28);

/// <summary>Space on a disk that uploads, exports and backups leave free, so that people can still sign in, work and be notified when space runs out.</summary>
public static class DiskReserve
{
    /// <summary>Uploads from strangers stop when only this multiple of the reserve is free.</summary>
    public const int TimesForStrangers = 2;

    private const long DefaultBytes = 2L << 30,
        MaxBallast = 64L << 20;
    private const int ShareOfSmallDisk = 20;

    // A process has one data folder, and temporary files are opened where no service is at hand.
    private static (string Folder, long Bytes)? configuredReserve;

    /// <summary>Bytes that are kept free on a disk: 2 GB, or a twentieth of a small one, unless the setting <c>Storage:ReserveMegabytes</c> says otherwise
    /// for that of the data folder.</summary>
    public static long GetReserveBytes(DriveInfo disk) =>
        configuredReserve is var (folder, bytes) && Directory.Exists(folder) && new DriveInfo(folder).TotalSize == disk.TotalSize
            ? bytes
            : Math.Min(DefaultBytes, disk.TotalSize / ShareOfSmallDisk);

    /// <summary>Whether the given number of bytes can be written in a folder without using the reserve.</summary>
    /// <param name="folder">An existing folder.</param>
    /// <param name="bytes">To be written.</param>
    /// <param name="reserves">How many times the reserve has to stay free.</param>
    public static bool HasRoom(string folder, long bytes, int reserves = 1) =>
        new DriveInfo(Path.GetFullPath(folder)) is var disk && disk.AvailableFreeSpace - bytes >= reserves * GetReserveBytes(disk);

    /// <exception cref="DiskReserveException">Writing this many bytes would use the reserve.</exception>
    public static void EnsureRoom(string folder, long bytes)
    {
        if (!HasRoom(folder, bytes))
            throw new DiskReserveException();
    }

    /// <summary>Packets of loggers may use the reserve, but not its last part. The loggers keep the packets that are not acknowledged.</summary>
    /// <exception cref="DiskReserveException">Only the last part of the reserve is left.</exception>
    public static void EnsureRoomForPackets(string folder)
    {
        if (new DriveInfo(Path.GetFullPath(folder)) is var disk && disk.AvailableFreeSpace < 2 * GetBallastBytes(disk))
            throw new DiskReserveException();
    }

    internal static long GetBallastBytes(DriveInfo disk) => Math.Min(MaxBallast, GetReserveBytes(disk) / 4);

    internal static void Configure(string folder, long megabytes) => configuredReserve = (Path.GetFullPath(folder), megabytes << 20);

    /// <summary>Checks the disk at intervals while a file of unknown length is written.</summary>
    internal sealed class Watch(string folder)
    {
        private const int BytesPerCheck = 1 << 20;
        private long bytesUntilCheck;

        /// <exception cref="DiskReserveException">The next bytes would take from the reserve.</exception>
        public void BeforeWrite(int bytes)
        {
            if ((bytesUntilCheck -= bytes) > 0)
                return;
            EnsureRoom(folder, bytes);
            bytesUntilCheck = BytesPerCheck;
        }
    }
}
