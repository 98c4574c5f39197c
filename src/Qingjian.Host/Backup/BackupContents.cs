using Qingjian.Evidence.Log;
using Qingjian.Evidence.Verification;
using Qingjian.Host.Backup.Library;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Host.Backup;

/// <summary>The contents of a backup besides the databases. The parts are consistent when taken in this order: <see cref="CopyLog"/>, the databases,
/// <see cref="CopyFilesAndKeys"/>. A cluster stores log, files and keys in its database.</summary>
internal sealed class BackupContents(MainDatabase database, IConfiguration settings)
{
    /// <summary>Where the bureau's own rule files are in a backup; in an installation they may be anywhere.</summary>
    public const string LocalLaw = "local-law";

    /// <summary>Where the keys that seal secrets are stored in a backup.</summary>
    public static readonly string SealingKeys = Path.Combine("keys", "sealing");

    // Entries that belong to one run of the program, or that are copied separately.
    private static readonly string[] ExcludedNames =
    [
        "in-use",
        "tmp",
        DatabaseDamage.MarkFileName,
        FileParts.Folder,
        DataVerification.LogFolder,
        "evidence-second",
    ];

    private string Folder => Path.GetFullPath(database.Folder);

    /// <summary>The first entry of the evidence log, which tells one installation from another; null while the log is empty.</summary>
    public static async Task<string?> ReadFirstEntryId(MainDatabase database)
    {
        await using var connection = await database.Open(CancellationToken.None);
        await using var first = connection.CreateCommand();
        first.CommandText = "SELECT id FROM platform_evidence ORDER BY position LIMIT 1";
        return await first.ExecuteScalarAsync() as string;
    }

    /// <exception cref="DataFolderException">There is no installation that may be backed up, or the backup or its key would be stored where they are of no
    /// use.</exception>
    public async Task EnsureCanBackUp(string to, string? key)
    {
        if (File.Exists(Path.Combine(Folder, DatabaseDamage.MarkFileName)))
            throw new DataFolderException(DatabaseDamage.Refusal.Message);
        if (!await database.HasTable("platform_migration", CancellationToken.None))
            throw new DataFolderException($"数据目录 {Folder} 里没有数据。请用 --Storage:Folder 指出要备份的目录。");
        if (await RestoreMark.FindUnconfirmed(database, CancellationToken.None) is not null)
            throw new DataFolderException("这是从备份恢复的只读副本，不做备份。如原系统已停用，请先执行 qingjian confirm-restore。");
        await SealingFolder.EnsureKeysPresent(database, CancellationToken.None);
        if (Disk.IsWithin(Folder, to))
            throw new DataFolderException($"备份不能放在数据目录 {Folder} 里。请换一个目录，最好在另一块磁盘上。");
        string?[] forbiddenFolders =
        [
            Folder,
            to,
            FolderSetting("Backup:Folder"),
            FolderSetting("Backup:SecondFolder"),
            FolderSetting("Storage:SealingKeys"),
            FolderSetting("Law:LocalFolder"),
        ];
        if (key is { Length: > 0 } && forbiddenFolders.FirstOrDefault(folder => folder is not null && Disk.IsWithin(folder, key)) is { } containingFolder)
            throw new DataFolderException(
                $"备份密钥不能放在 {containingFolder} 里，否则它会随数据一起丢失，或者随备份一起泄露。请把它移到别处，例如 /etc/qingjian。"
            );
    }

    /// <summary>Copies the evidence log before the database rows. Missing log entries are rewritten from the rows at the next start, but an entry without a row
    /// would be an orphan.</summary>
    /// <returns>The number of entries in the log.</returns>
    public async Task<long> CopyLog(string to)
    {
        if (!database.Shared)
            return LogCopy.Run(Path.Combine(Folder, DataVerification.LogFolder), Path.Combine(to, DataVerification.LogFolder))?.Size ?? 0;
        await using var command = database.Postgres.CreateCommand("SELECT min(size) FROM platform_log_head");
        return (long)(await command.ExecuteScalarAsync())!;
    }

    /// <summary>Hands over files and keys. This comes after the rows that need them, because files and keys are only ever added.</summary>
    /// <param name="take">Gets the name in the backup and the path in the installation.</param>
    public void CopyFilesAndKeys(Action<string, string> take)
    {
        string?[] excludedFolders = [FolderSetting("Evidence:SecondPlace"), FolderSetting("Backup:WorkFolder")];
        var dataFiles =
            from entry in database.Shared ? [] : new DirectoryInfo(Folder).GetFileSystemInfos()
            where !ExcludedNames.Contains(entry.Name) && !excludedFolders.Contains(entry.FullName)
            where entry is DirectoryInfo || !entry.Name.Contains(".db", StringComparison.Ordinal)
            from file in entry is DirectoryInfo ? ListFilesBelow(entry.FullName, entry.Name) : [(entry.Name, entry.FullName)]
            select file;
        // Processes that share a database may share these keys somewhere else; a backup holds them where a single-process installation has them.
        var keys = FolderSetting("Storage:SealingKeys") is { } elsewhere ? ListFilesBelow(elsewhere, SealingKeys) : [];
        foreach (var (name, path) in keys.Concat(ListFilesBelow(FolderSetting("Law:LocalFolder"), LocalLaw)).Concat(dataFiles).DistinctBy(file => file.Name))
            try
            {
                take(name, path);
            }
            catch (FileNotFoundException) when (!File.Exists(path))
            {
                // The file was a partial upload that has since been completed under another name; no row of the copy refers to it.
            }
    }

    private static IEnumerable<(string Name, string Path)> ListFilesBelow(string? folder, string name) =>
        Directory.Exists(folder)
            ? Directory.EnumerateFiles(folder, "*", SearchOption.AllDirectories).Select(path => (Path.Combine(name, Path.GetRelativePath(folder, path)), path))
            : [];

    private string? FolderSetting(string name) => settings[name] is { Length: > 0 } folder ? Path.TrimEndingDirectorySeparator(Path.GetFullPath(folder)) : null;
}
