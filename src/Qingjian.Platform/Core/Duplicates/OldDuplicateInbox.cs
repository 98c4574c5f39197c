using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Platform.Messaging.Inbox;

namespace Qingjian.Platform.Core.Duplicates;

/// <summary>Tells the heads of enforcement, for thirty days after the upgrade, what was entered twice before unique indexes prevented it.</summary>
internal sealed class OldDuplicateInbox(PlatformDb db, MainDatabase database) : IInboxSource
{
    private const string Kind = "系统";
    private static readonly TimeSpan ShownFor = TimeSpan.FromDays(30);

    private const string Sql = """
        SELECT found.id, found.title, found.path, migration.applied_at
        FROM platform_old_duplicate found JOIN platform_migration migration ON migration.module = 'platform' AND migration.number = 2230
        WHERE found.division LIKE @p0 AND migration.applied_at > @p1
          AND NOT EXISTS (SELECT 1 FROM platform_withdrawal withdrawn WHERE withdrawn.id IN (found.id, found.other_id))
        ORDER BY found.title, found.id
        """;

    public IReadOnlyList<string> Kinds { get; } = [Kind];

    public async Task<InboxSlice> Read(InboxBox box, int max, CancellationToken ct)
    {
        if (box != InboxBox.Todo || !db.Caller.May(Permission.DispatchTasks))
            return InboxSlice.Empty;
        var lines = await database.Rows(Sql, ReadItem, ct, $"{db.Caller.Division}%", (db.Now - ShownFor).ToUnixTimeMilliseconds());
        return new([.. lines.Take(max)], lines.Count);
    }

    private static InboxItem ReadItem(System.Data.Common.DbDataReader row)
    {
        var (id, title, path, at) = (row.GetString(0), row.GetString(1), row.GetString(2), DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(3)));
        return new(Kind, $"duplicate-{id}", $"重复登记：{title}", "核对重复的记录", "系统升级", at, DueAt: null, "待核对", path)
        {
            Matter = "该记录在升级前重复登记，系统未予删除。请核对后撤回、合并或停用多余的记录。",
        };
    }
}
