using System.Diagnostics;
using Qingjian.Evidence.Verification;
using Qingjian.Host.Backup.Library;
using Qingjian.Platform.Operations.Health;

namespace Qingjian.Host.Backup;

/// <summary>The command <c>backup</c>: copies an installation, which may be running, into a new folder. Every request answered before the backup began is in
/// the copy, and the copy's parts are consistent. With a key the folder is a library of one restore point. A plain copy exposes the sealing keys, so it has to
/// be requested explicitly.</summary>
internal static class MakeBackup
{
    private const string PlainFlag = "--plain";

    public static async Task<int> Run(string folder, string[] settings)
    {
        await using var app = CommandSettings.Build([.. settings.Where(word => word != PlainFlag)]);
        var (database, options) = (app.Services.GetRequiredService<MainDatabase>(), await CommandSettings.LoadBackupOptions(app));
        if (settings.Contains(PlainFlag))
            (options.Key, options.Secret, options.KeyNumber) = (null, null, null);
        // The keys of a cluster are encrypted with its master key, which is in no backup.
        else if (options.CurrentKey() is null && !database.Shared)
            throw new DataFolderException(
                "尚未设置备份密钥，未加密的备份会连同密封密钥一起写出，拿到它的人能读取全部数据。"
                    + $"请在“系统设置”中设置备份密钥，或用 --Backup:Key 指定密钥文件；确需未加密的备份，请加 {PlainFlag}。"
            );
        var targetFolder = Path.TrimEndingDirectorySeparator(Path.GetFullPath(folder));
        var (at, began) = (app.Services.GetRequiredService<TimeProvider>().GetUtcNow(), Stopwatch.GetTimestamp());
        var (bytes, entries) = await BackUpTo(targetFolder, database, app.Configuration, options, at, progress: null, CancellationToken.None);
        Console.WriteLine(
            $"已备份到 {targetFolder}：{bytes / 1e6:N0} MB，存证 {entries} 条。"
                + (
                    options.Key is { Length: > 0 } key ? $"备份已加密，恢复时要用 {key}，它不在备份里。"
                    : options.CurrentKey() is not null
                        ? $"备份已加密，恢复时要用另行保管的备份密钥{(options.KeyNumber is { } number ? $"（编号 {number}）" : "")}。"
                    : "备份中含有存证和加密所用的密钥，请按密钥管理要求妥善保管。"
                )
        );
        if (database.Shared)
            Console.WriteLine("存证和密封用的密钥由主密钥加密。主密钥文件（Storage:MasterKey）不在备份里，恢复后要用它启动，请另行保管。");
        var note = new BackupNote
        {
            Id = NewId.Make(),
            At = at,
            MadeBy = CommandNotes.By,
            Folder = targetFolder,
            Bytes = bytes,
            Seconds = (int)Stopwatch.GetElapsedTime(began).TotalSeconds,
            OnOtherDisk = app.Services.GetRequiredService<Disks>().IsOnOtherDisk(targetFolder),
        };
        await CommandNotes.WriteNote(app.Services, book => book.Add(note, CancellationToken.None));
        return 0;
    }

    /// <summary>Copies the installation into a folder, given by its full path.</summary>
    /// <returns>The uncompressed size of the copy, and the number of entries in its evidence log.</returns>
    public static async Task<(long Bytes, long Entries)> BackUpTo(
        string targetFolder,
        MainDatabase database,
        IConfiguration settings,
        BackupOptions options,
        DateTimeOffset at,
        BackupProgress? progress,
        CancellationToken ct
    )
    {
        await new BackupContents(database, settings).EnsureCanBackUp(targetFolder, options.Key);
        if (Directory.Exists(targetFolder) && Directory.EnumerateFileSystemEntries(targetFolder).Any())
            throw new DataFolderException($"{targetFolder} 不是空目录。每次备份请用一个新目录。");
        using var unfinished = new UnfinishedBackup(targetFolder);
        var totals = await Write(unfinished.Folder, database, settings, options, at, progress, ct);
        unfinished.Finish();
        return totals;
    }

    private static async Task<(long Bytes, long Entries)> Write(
        string targetFolder,
        MainDatabase database,
        IConfiguration settings,
        BackupOptions options,
        DateTimeOffset at,
        BackupProgress? progress,
        CancellationToken ct
    )
    {
        if (options.CurrentKey() is { } key)
        {
            using var library = BackupLibrary.OpenForWriting(targetFolder, key);
            library.Pieces.Moved = progress is null ? null : progress.Add;
            var newPoint = await TakePoint.AddTo(library, database, settings, options, at, ct);
            return (newPoint.Point.Bytes(), newPoint.Entries);
        }

        Disk.CreatePrivateFolder(targetFolder);
        var contents = new BackupContents(database, settings);
        var manifest = new Manifest(1, ProgramVersions.Current, at, database.Kind, []);
        var entries = await contents.CopyLog(targetFolder);
        await CopyDatabases(database, settings["Storage:ConnectionString"], targetFolder, ct);
        foreach (var file in Directory.GetFiles(targetFolder, "*", SearchOption.AllDirectories))
            manifest.Files[Path.GetRelativePath(targetFolder, file)] = DurableCopy.FlushAndDigest(file);
        contents.CopyFilesAndKeys(
            (name, path) =>
            {
                ct.ThrowIfCancellationRequested();
                var digest = DurableCopy.Run(path, Path.Combine(targetFolder, name));
                if (name.Split(Path.DirectorySeparatorChar)[0] != DataVerification.FilesFolder)
                    manifest.Files[name] = digest;
            }
        );
        manifest.Write(targetFolder);
        return (Disk.SizeOf(targetFolder), entries);
    }

    private static async Task CopyDatabases(MainDatabase mainDatabase, string? database, string targetFolder, CancellationToken ct)
    {
        if (mainDatabase.Kind == StorageKind.Postgres)
        {
            await PostgresDump.Write(database!, targetFolder, ct);
            return;
        }
        using var moment = await EmbeddedMoment.Take(mainDatabase.Folder, ct);
        moment.CopyTo(targetFolder, _ => true);
    }
}
