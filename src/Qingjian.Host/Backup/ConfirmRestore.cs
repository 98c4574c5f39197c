using Qingjian.Platform.Core.Audit;

namespace Qingjian.Host.Backup;

/// <summary>Declares a restored copy the real system: on the page, or by the command <c>confirm-restore</c>, whether the program runs or not.</summary>
internal static class ConfirmRestore
{
    private const string NotACopy = "本系统已是正式系统，无需确认。";

    public static async Task<Refusal?> ConfirmFromPage(MainDatabase database, AuditTrail auditTrail, ReadOnlyCopy copy, ClockHold hold, CancellationToken ct)
    {
        hold.ThrowIfHeld();
        if (await RestoreMark.FindUnconfirmed(database, ct) is not { } backupAt)
            return Refusal.Of("not-restored", NotACopy);
        await auditTrail.Record(BuildAuditRecord(backupAt, "页面"), ct);
        await RestoreMark.Confirm(database, ct);
        await copy.ReleaseIfConfirmed(ct);
        return null;
    }

    public static async Task<int> Run(string[] settings)
    {
        await using var app = CommandSettings.Build(settings);
        var database = app.Services.GetRequiredService<MainDatabase>();
        if (!await database.HasTable("platform_migration", CancellationToken.None))
            throw new DataFolderException($"数据目录 {Path.GetFullPath(database.Folder)} 里没有数据。请先恢复备份，或用 --Storage:Folder 指出恢复到的目录。");
        if (await RestoreMark.FindUnconfirmed(database, CancellationToken.None) is not { } backupAt)
        {
            Console.WriteLine(NotACopy);
            return 0;
        }
        if (await CommandNotes.HasCurrentTables(app.Services))
        {
            await using var scope = app.Services.AsSystem();
            await scope.ServiceProvider.GetRequiredService<AuditTrail>().Record(BuildAuditRecord(backupAt, CommandNotes.By), CancellationToken.None);
        }
        await RestoreMark.Confirm(database, CancellationToken.None);
        Console.WriteLine("已确认为正式系统，正在运行的程序无需重启。请安全管理员登录，办理待办中的“核对已用的文号”。");
        return 0;
    }

    private static AuditRecord BuildAuditRecord(DateTimeOffset backupAt, string channel) =>
        new("backup.confirm", "backup", "restore", $"把恢复的数据（截至{BeijingTime.ClockOf(backupAt):yyyy-MM-dd HH:mm}）确认为正式系统（{channel}）");
}
