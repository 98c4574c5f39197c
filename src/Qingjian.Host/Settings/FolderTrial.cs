using Microsoft.Extensions.Hosting.Systemd;
using Qingjian.Host.Backup;
using Qingjian.Host.Backup.Library;

namespace Qingjian.Host.Settings;

/// <summary>Tests a folder entered on the settings page, with the rights of the program that will write to it.</summary>
internal sealed class FolderTrial(MainDatabase database, Disks disks, IConfiguration settings, IOptions<BackupOptions> backups)
{
    private const int MaxPathLength = 300;

    /// <param name="Folder">Its full path.</param>
    /// <param name="Free">Free space in bytes.</param>
    /// <param name="BesideData">The folder is on the same disk as the data, and would be lost with it.</param>
    internal sealed record Passed(string Folder, long Free, bool BesideData);

    /// <summary>A folder that the package's service may always write.</summary>
    public string Proposed => backups.Value.DefaultFolder!;

    public string Data => Path.TrimEndingDirectorySeparator(Path.GetFullPath(database.Folder));

    public static bool AreOverlapping(string one, string other) =>
        Disk.IsWithin(Disk.ResolveRealPath(one), Disk.ResolveRealPath(other)) || Disk.IsWithin(Disk.ResolveRealPath(other), Disk.ResolveRealPath(one));

    public bool IsBesideData(string folder) => !disks.IsOnOtherDisk(folder);

    /// <summary>Makes the last part of the path if it is missing, then writes, reads and deletes a file there.</summary>
    /// <param name="field">The form field that a refusal points to.</param>
    /// <param name="neededBytes">Bytes that must be free.</param>
    public Outcome<Passed> TestFolder(string? typed, string field, long neededBytes)
    {
        var text = UserInput.Text(typed);
        if (text.Length > MaxPathLength || !Path.IsPathFullyQualified(text) || text.Any(char.IsControl))
            return RefuseFolder($"请填写服务器上的完整路径，例如 {Proposed}。不能填本人电脑上的位置；网络存储须先挂载到服务器上。");
        var folder = Path.TrimEndingDirectorySeparator(Path.GetFullPath(text));
        try
        {
            if (CheckLocation(folder) is { } problem)
                return RefuseFolder(problem);
            // A missing parent folder means a disk that is not mounted, or a typing mistake.
            if (Path.GetDirectoryName(folder) is var parent && !Directory.Exists(parent))
                return RefuseFolder($"服务器上没有目录 {parent}，或系统无权进入。请核对路径，确认磁盘已经挂载。");
            Disk.CreatePrivateFolder(folder);
            Disk.DemandRoom(folder, neededBytes);
            return CanWriteAndRead(folder)
                ? new Passed(folder, new DriveInfo(folder).AvailableFreeSpace, IsBesideData(folder))
                : RefuseFolder($"写入 {folder} 的内容与读回的不一致。请更换磁盘。");
        }
        catch (DataFolderException full)
        {
            return RefuseFolder(full.Message);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            return RefuseFolder($"系统不能写入 {folder}。请机房管理员建立该目录，并交给用户 {Environment.UserName}；也可以先用 {Proposed}。");
        }

        Refusal RefuseFolder(string why) => Refusal.OfField("folder-unfit", field, why);
    }

    private string? CheckLocation(string folder)
    {
        if (AreOverlapping(folder, Data))
            return $"不能放在数据目录 {Data} 中，也不能使用其上级目录。请另选一个目录，最好在另一块磁盘上。";
        // The pages' folder is served to everybody, and the others are part of each backup.
        string?[] reservedFolders = [AppContext.BaseDirectory, settings["Web:Root"], settings["Law:LocalFolder"], settings["Storage:SealingKeys"]];
        if (reservedFolders.FirstOrDefault(each => each is { Length: > 0 } && AreOverlapping(folder, each)) is { } reserved)
            return $"{reserved} 是系统自用的目录。请另选一个目录。";
        // These folders are private to the service, and systemd empties them when it stops.
        string[] temporaryFolders = SystemdHelpers.IsSystemdService() ? ["/run", "/dev", "/tmp", "/var/tmp"] : [];
        return temporaryFolders.Any(each => Disk.IsWithin(each, Disk.ResolveRealPath(folder)))
            ? "这是临时目录，重启后其中的文件会被清除。请另选一个目录。"
            : null;
    }

    private static bool CanWriteAndRead(string folder)
    {
        var (path, content) = (Path.Combine(folder, $".try-{NewId.Make()}"), RandomNumberGenerator.GetBytes(4096));
        try
        {
            using (var file = new FileStream(path, FileMode.CreateNew))
            {
                file.Write(content);
                file.Flush(flushToDisk: true);
            }
            return File.ReadAllBytes(path).AsSpan().SequenceEqual(content);
        }
        finally
        {
            File.Delete(path);
        }
    }
}
