using Qingjian.Platform.Messaging.Inbox;
using Qingjian.Platform.Operations.Health;

namespace Qingjian.Host.Backup;

/// <summary>From the first backup on, notifies the bureau's head and every administrator post while the backups are unhealthy. Only the system administrator
/// can see the health page, and in a small office he seldom works in that post.</summary>
internal sealed class BackupInbox(BackupBook book, BackupHealth health, CallerContext caller, IInstallationArea area) : IInboxSource
{
    private const string Kind = "系统";

    public IReadOnlyList<string> Kinds { get; } = [Kind];

    public async Task<InboxSlice> Read(InboxBox box, int max, CancellationToken ct)
    {
        if (box != InboxBox.Todo || !caller.Current.InEachPost().Any(IsNotified) || await book.FindFirstTime(ct) is not { } since)
            return InboxSlice.Empty;
        var part = await health.AssessBackups(ct);
        if (part.State == HealthLevel.Sound || await area.CheckCovered("备份", "系统管理员办理", ct) is not null)
            return InboxSlice.Empty;
        var (title, step, page) =
            part.State == HealthLevel.Faulty
                ? ("备份出现故障，数据可能无法找回", "排除备份故障", "/backups")
                : ("备份尚未存入另一块磁盘", "增加备份磁盘", "/settings?open=backup");
        var path = caller.Current.May(Permission.ManageSettings) ? page : "/manual/backup";
        var line = new InboxItem(Kind, "backup", title, step, "系统自检", since, DueAt: null, part.State.InChinese(), path) { Matter = part.Advice };
        return new InboxSlice(max > 0 ? [line] : [], 1);
    }

    private static bool IsNotified(Caller post) =>
        post.Role is Role.BureauLeader or Role.SystemAdministrator or Role.SecurityAdministrator or Role.AuditAdministrator;
}
