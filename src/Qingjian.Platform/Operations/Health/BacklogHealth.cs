using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files.EvidenceLog.Checks;
using Qingjian.Platform.Messaging.Messages;
using static Qingjian.Platform.Operations.Health.HealthLevel;

namespace Qingjian.Platform.Operations.Health;

/// <summary>The health of what all programs share: the database and its queues.</summary>
internal sealed class BacklogHealth(PlatformDb db, MainDatabase database) : IHealthSource
{
    // Events and evidence entries are normally processed within seconds.
    private static readonly TimeSpan StuckAfter = TimeSpan.FromMinutes(10),
        LogLag = TimeSpan.FromMinutes(5);

    public async Task<IReadOnlyList<HealthPart>> CheckHealth(CancellationToken ct)
    {
        HealthPart[] parts = [await CheckDatabase(ct), await CheckEvents(ct), await Entries(ct), .. await ReportLastCheck(ct), await CheckMessages(ct)];
        return [.. parts.Select(part => part with { OfHouse = true })];
    }

    private async Task<HealthPart> CheckDatabase(CancellationToken ct)
    {
        if (database.Kind == StorageKind.Postgres)
        {
            await using var sizeQuery = database.Postgres.CreateCommand("SELECT pg_database_size(current_database())");
            var size = HealthPart.FormatSize((long)(await sizeQuery.ExecuteScalarAsync(ct))!);
            var part = new HealthPart("数据库", Sound, size, "PostgreSQL。此处无法查看其所在磁盘，请在数据库服务器上监视。");
            return PostgresFitness.DescribeOldVersion(await database.Postgres.ServerVersion(ct)) is { } warning
                ? part with
                {
                    State = Doubtful,
                    Advice = warning,
                }
                : part;
        }
        var files = new DirectoryInfo(database.Folder).GetFiles("*.db*");
        var (totalBytes, businessBytes) = (
            files.Sum(file => file.Length),
            files.Where(file => file.Name.StartsWith("house.", StringComparison.Ordinal)).Sum(file => file.Length)
        );
        var detail =
            $"内置 SQLite，实测可供 7000 家污染源、300 人同时使用，如规模更大，请用 qingjian move 迁到 PostgreSQL。业务数据 {HealthPart.FormatSize(businessBytes)}，报文和监测数据 {HealthPart.FormatSize(totalBytes - businessBytes)}。";
        // The benchmark of that size has 4 GB of business data.
        return new HealthPart("数据库", Sound, HealthPart.FormatSize(totalBytes), detail).WorsenIf(
            businessBytes > 5L << 30,
            Doubtful,
            "业务数据已超过实测的规模。如页面变慢，请用 qingjian move 迁到 PostgreSQL。"
        );
    }

    private async Task<HealthPart> CheckEvents(CancellationToken ct)
    {
        var (now, open) = (db.Now, db.Outbox.Where(row => row.ToldAt == null));
        var (failed, due) = (open.Where(row => row.Attempts > 0), open.Where(row => row.Attempts == 0 && (row.NextAt == null || row.NextAt <= now)));
        var (failures, waiting, since) = (await failed.CountAsync(ct), await due.CountAsync(ct), now - StuckAfter);
        return new HealthPart("后台处理", Sound, $"{failures + waiting} 项未完成", $"排队 {waiting} 项，失败待重试 {failures} 项。") { Path = "/facts" }
            .WorsenIf(failures > 0, Doubtful, "失败的事项会自动重试。请打开后台处理查看原因。")
            .WorsenIf(await failed.AnyAsync(row => row.At < since, ct), Faulty, "有督办单、线索或消息一直没有生成。请打开后台处理，排除原因后点击“立即重试”。")
            .WorsenIf(
                await due.AnyAsync(row => (row.NextAt ?? row.At) < since, ct),
                Faulty,
                "有事项排队已久。请查看服务器是否过忙；如数量一直不减少，请重启程序。"
            );
    }

    private async Task<HealthPart> Entries(CancellationToken ct)
    {
        var waiting = db.Evidence.Where(row => row.LogIndex == null);
        var first = await waiting.OrderBy(row => row.Position).Select(row => (DateTimeOffset?)row.At).FirstOrDefaultAsync(ct);
        var entered = await db.Evidence.MaxAsync(row => row.LogIndex, ct) + 1 ?? 0;
        return new HealthPart("存证", Sound, $"{await waiting.CountAsync(ct)} 条等候", $"已写入日志 {entered} 条。").WorsenIf(
            first < db.Now - LogLag,
            Faulty,
            "存证排队时间过长，没有程序在写日志。请查看各程序的“存证日志”一项。"
        );
    }

    // What the check found is for the audit administrator alone.
    private async Task<HealthPart[]> ReportLastCheck(CancellationToken ct)
    {
        var ended = HouseCheck.NewestFirst(db).Where(check => check.EndedAt != null);
        if (await ended.FirstOrDefaultAsync(ct) is not { EndedAt: { } at, Result.FaultCount: var faults })
            return [];
        var detail = $"最近一次全面核验结束于{BeijingTime.ClockOf(at):yyyy-MM-dd HH:mm}。";
        return
        [
            new HealthPart("存证核验", Sound, faults == 0 ? "全部相符" : $"{faults} 处不符", detail) { Grave = true }.WorsenIf(
                faults > 0,
                Faulty,
                "数据可能被改动或损坏。请勿改动数据目录，保留现有备份，立即请审计管理员查看核验结果。"
            ),
        ];
    }

    private async Task<HealthPart> CheckMessages(CancellationToken ct)
    {
        var since = db.Now.AddDays(-1);
        var counts = await db
            .Messages.Where(message => message.MadeAt >= since && !message.Test)
            .GroupBy(message => message.State)
            .Select(same => new { same.Key, Count = same.Count() })
            .ToDictionaryAsync(same => same.Key, same => same.Count, ct);
        var (sent, lost) = (CountIn(MessageState.Sent, MessageState.Delivered), CountIn(MessageState.Dead, MessageState.Undelivered));
        var waiting = CountIn(MessageState.Waiting, MessageState.Held, MessageState.Retrying);
        if (counts.Count == 0 && !await db.Channels.AnyAsync(channel => channel.Enabled, ct))
            return new("外发消息", Sound, "未启用", "没有启用的消息通道，提醒只在待办中。") { Path = "/messages/channels" };
        return new HealthPart("外发消息", Sound, $"{sent} 条已发", $"近24小时另有等候 {waiting} 条，失败或未送达 {lost} 条。") { Path = "/messages/records" }
            .WorsenIf(lost + CountIn(MessageState.Retrying) > 0, Doubtful, "请在发送记录中查看原因，改正后在消息通道点击“重发”。")
            .WorsenIf(sent == 0 && CountIn(MessageState.Dead) > 0, Faulty, "近24小时消息均未发出。请在消息通道点击“测试”，改正后点击“重发”。");

        int CountIn(params MessageState[] states) => states.Sum(state => counts.GetValueOrDefault(state));
    }
}
