using Qingjian.Evidence.Verification;

namespace Qingjian.Host.Backup;

/// <summary>Keeps a server whose data are gone from starting as a new installation beside its own backups.</summary>
internal static class LostData
{
    /// <exception cref="DataFolderException">The database is missing although a scheduled backup exists.</exception>
    public static async Task RefuseNewStart(MainDatabase database, IConfiguration settings)
    {
        var options = BackupOptions.Of(settings);
        options.UseDefaults(database.Folder, settings.GetValue<bool>("Demo:Enabled"));
        // If an evidence log exists, the program starts and its pages report that the database is lost.
        if (
            !Directory.Exists(options.Folder)
            || Directory.Exists(Path.Combine(database.Folder, DataVerification.LogFolder))
            || !Directory.EnumerateDirectories(options.Folder, "auto*").Any(library => Directory.EnumerateFileSystemEntries(library).Any())
            || await database.HasTable("platform_migration", CancellationToken.None)
        )
            return;
        throw new DataFolderException(
            $"没有找到原来的数据，但 {options.Folder} 里有它的备份。请按《备份和恢复》执行 qingjian restore {options.Folder}；如确需另建一套系统，请先把这个目录改名留存。"
        );
    }
}
