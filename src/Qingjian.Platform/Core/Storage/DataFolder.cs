namespace Qingjian.Platform.Core.Storage;

/// <summary>The data folder cannot be used; the message says why and what to do, in Chinese.</summary>
public sealed class DataFolderException(string sentence, Exception? reason = null) : IOException(sentence, reason)
{
    /// <summary>Another program holds the folder.</summary>
    public bool Held => (InnerException?.HResult & 0xFFFF) == DataFolder.WouldBlock;
}

/// <summary>Creates the data folder and locks it for one program, because a second program would issue the same numbers again.</summary>
internal sealed class DataFolder : IDisposable
{
    public const int WouldBlock = 11;
    private const int NoSpace = 28,
        ReadOnlyDisk = 30;
    private readonly FileStream lockFile;

    private DataFolder(FileStream lockFile) => this.lockFile = lockFile;

    /// <summary>Makes the folder when it is not there.</summary>
    /// <exception cref="DataFolderException">It cannot be made.</exception>
    public static void Make(string folder)
    {
        try
        {
            Directory.CreateDirectory(folder);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw ToFolderException(folder, fault);
        }
    }

    /// <summary>Locks the folder for this program until the result is disposed of. The operating system releases the lock when the program dies.</summary>
    /// <exception cref="DataFolderException">Another program holds it, or it cannot be written.</exception>
    public static DataFolder Hold(string folder)
    {
        FileStream? lockFile = null;
        try
        {
            if (File.Exists(Path.Combine(folder, MainDatabase.RestoringFileName)))
                throw new DataFolderException($"数据目录 {folder} 中的恢复未完成。请清空该目录，再恢复一次。");
            lockFile = new FileStream(Path.Combine(folder, "in-use"), FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None, 0);
            // The process id records who holds the lock, and writing it proves that the folder is writable.
            lockFile.Write(Encoding.ASCII.GetBytes($"{Environment.ProcessId, -20}\n"));
            return new DataFolder(lockFile);
        }
        catch (Exception fault) when (fault is (IOException or UnauthorizedAccessException) and not DataFolderException)
        {
            lockFile?.Dispose();
            throw ToFolderException(folder, fault);
        }
    }

    /// <inheritdoc />
    public void Dispose() => lockFile.Dispose();

    private static DataFolderException ToFolderException(string folder, Exception fault) =>
        new(
            (fault, fault.HResult & 0xFFFF) switch
            {
                (UnauthorizedAccessException, _) => $"没有权限写数据目录 {folder}。请将目录交给运行清鉴的用户，或用 --Storage:Folder 更换目录。",
                (_, WouldBlock) => $"数据目录 {folder} 正由另一个清鉴使用。请先停止它，或用 --Storage:Folder 更换目录。",
                (_, NoSpace) => $"数据目录 {folder} 所在的磁盘已满。请腾出空间后再启动。",
                (_, ReadOnlyDisk) => $"数据目录 {folder} 所在的磁盘是只读的。请检查磁盘的挂载方式，或用 --Storage:Folder 更换目录。",
                _ => $"数据目录 {folder} 不能使用（{fault.Message}）。请用 --Storage:Folder 更换目录。",
            },
            fault
        );
}
