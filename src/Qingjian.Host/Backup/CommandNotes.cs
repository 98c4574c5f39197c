using System.Data.Common;
using Qingjian.Platform.Operations.Health;

namespace Qingjian.Host.Backup;

/// <summary>Records on the backup page what a command did.</summary>
internal static class CommandNotes
{
    public const string By = "命令行";

    /// <summary>Writes the note if possible; a failure here does not undo the command. No note is written to data of another version or to a full
    /// disk.</summary>
    public static async Task WriteNote(IServiceProvider services, Func<BackupBook, Task> write)
    {
        try
        {
            await using var scope = services.AsSystem();
            if (await HasCurrentTables(services))
                await write(scope.ServiceProvider.GetRequiredService<BackupBook>());
        }
        catch (Exception fault) when (fault.GetBaseException() is DbException or IOException)
        {
            await Console.Error.WriteLineAsync($"没能记入备份页面的列表：{fault.GetBaseException().Message}");
        }
    }

    /// <summary>A backup does not contain its own row in the list of backups, so the restored installation would take the previous backup for its newest. The
    /// row is added without an audit record, because the data may be of another version and their evidence log stays as it was checked.</summary>
    public static async Task NoteRestoredBackup(MainDatabase database, OpenedBackup backup, CancellationToken ct)
    {
        if (await database.HasTable("platform_backup", ct))
            await database.Execute(
                "INSERT INTO platform_backup (id, at, made_by, folder, bytes, seconds) VALUES (@p0, @p1, @p2, @p3, @p4, 0)",
                ct,
                NewId.Make(),
                backup.At.ToUnixTimeMilliseconds(),
                "恢复时补记",
                backup.Place,
                backup.Bytes
            );
    }

    /// <summary>Whether the data have the tables of this version.</summary>
    public static async Task<bool> HasCurrentTables(IServiceProvider services) =>
        (await services.GetRequiredService<Migrations>().LoadState(CancellationToken.None)).Waiting.Count == 0;
}
