using Qingjian.Platform.Operations.Health;

namespace Qingjian.Host.Backup;

/// <summary>Whether there is a backup that is young enough, whether one was seen to restore, and whether a cluster's database archives its log.</summary>
internal sealed class BackupHealth(BackupBook book, MainDatabase database, IOptions<BackupOptions> options, TimeProvider clock) : IHealthSource
{
    private static readonly TimeSpan BackupOverdue = TimeSpan.FromDays(2);
    private static readonly TimeSpan DrillOverdue = TimeSpan.FromDays(35);
    private static readonly TimeSpan BaseOverdue = TimeSpan.FromDays(2);

    // The clocks of a cluster's machines differ a little.
    private static readonly TimeSpan ClockSlack = TimeSpan.FromMinutes(5);

    public async Task<IReadOnlyList<HealthPart>> Look(CancellationToken ct) =>
        [.. new[] { await OfBackups(ct), await OfDrills(ct), await OfArchive(ct) }.OfType<HealthPart>()];

    public async Task<HealthPart> OfBackups(CancellationToken ct)
    {
        var (now, good, pace) = (clock.GetUtcNow(), await book.LastGood(ct), options.Value.Pace(database.Shared));
        var since = good?.At ?? (ProgramVersions.Read(database.Folder) is [var first, ..] ? first.Since : now);
        var scheduled = pace is null ? null : await book.LastScheduled(ct);
        var part = good is null
            ? Part("备份", "还没有备份", "没有完好的备份记录。")
            : Part("备份", Ago(now - since), $"最近一份做于{BeijingTime.ClockOf(since):yyyy-MM-dd HH:mm}，{HealthPart.Size(good.Bytes ?? 0)}。");
        return part.Unless(
                await book.Latest(1, ct) is [var last] && last.Id != good?.Id,
                HealthLevel.Faulty,
                "最近一次备份失败或者核验不符。请按列表里的说明排除原因。"
            )
            .Unless(good?.At > now + ClockSlack, HealthLevel.Faulty, "最近一份备份的时间晚于当前时间，无法判断备份是否及时。请核对服务器时钟，并立即备份。")
            .Unless(good is null, HealthLevel.Doubtful, "请做第一次备份。")
            .Unless(
                !await IsOnOtherDisk(ct),
                HealthLevel.Doubtful,
                "备份和数据在同一块磁盘上，磁盘损坏时会一起丢失。请系统管理员在“系统设置”中把另一块磁盘或网络存储设为第二存放处。"
            )
            .Unless(
                now - since > BackupOverdue || now - since > 2 * pace + TimeSpan.FromMinutes(10),
                HealthLevel.Faulty,
                "太久没有备份，磁盘损坏时这段时间的数据无法找回。请立即备份，并检查自动备份。"
            )
            .Unless(scheduled?.SecondFault is not null, HealthLevel.Faulty, "最近的备份没有存入第二存放处。请按列表里的说明排除原因。");
    }

    /// <summary>Whether the newest good backup, or the newest scheduled one, survives the loss of the data's disk. A manual backup has no second place.
    /// </summary>
    public async Task<bool> IsOnOtherDisk(CancellationToken ct) =>
        await book.LastGood(ct) is { OnOtherDisk: true }
        || (options.Value.Pace(database.Shared) is not null && await book.LastScheduled(ct) is { OnOtherDisk: true, Mismatch: null });

    /// <returns>Null in an installation that has never run a drill and has no backup, or no folder for backups.</returns>
    public async Task<HealthPart?> OfDrills(CancellationToken ct)
    {
        const string name = "恢复演练";
        var (now, byItself) = (clock.GetUtcNow(), options.Value.Folder is { Length: > 0 } && await book.FirstAt(ct) is not null);
        var advice = options.Value.CanDrill(database.Kind) ? "请做一次演练。" : "请按备份手册指定演练用的数据库服务器。";
        if (await book.Drills(1, ct) is not [var last])
            return !byItself
                ? null
                : Part(name, "还没有演练", "还没有试过备份能否恢复。")
                    .Unless(!options.Value.CanDrill(database.Kind), HealthLevel.Doubtful, advice)
                    .Unless(now - await book.FirstAt(ct) > DrillOverdue, HealthLevel.Faulty, $"备份已有一个多月，还没有演练过。{advice}");
        var (goal, day) = (Drill.GoalSeconds(last.Bytes ?? 0), $"{BeijingTime.DayOf(last.At):yyyy-MM-dd}");
        return Part(name, Ago(now - last.At), last.Fault is null ? $"{day}恢复并核验用时 {last.Seconds} 秒，目标 {goal} 秒。" : $"{day}的演练没有通过。")
            .Unless(last.Fault is not null, HealthLevel.Faulty, "最近一次演练失败，备份可能无法恢复。请排除原因后再演练一次。")
            .Unless(last.At > now + ClockSlack, HealthLevel.Faulty, $"最近一次演练的时间晚于当前时间。请核对服务器时钟。{advice}")
            .Unless(now - last.At > DrillOverdue, HealthLevel.Faulty, $"一个多月没有演练。{advice}")
            .Unless(last.Seconds > goal, HealthLevel.Doubtful, "恢复比目标慢。请检查备份盘和网络的速度。");
    }

    /// <returns>Null outside a cluster.</returns>
    public async Task<HealthPart?> OfArchive(CancellationToken ct)
    {
        if (!database.Shared)
            return null;
        await using var ask = database.Postgres.CreateCommand(
            """
            SELECT CASE WHEN current_setting('archive_mode') <> 'off'
                THEN last_failed_time IS NULL OR last_failed_time < coalesce(last_archived_time, '-infinity') END,
                (SELECT to_timestamp(substring(shobj_description(oid, 'pg_database') FROM '^qingjian base backup ([0-9]+)$')::bigint)
                    FROM pg_database WHERE datname = 'postgres'),
                CASE WHEN current_setting('qingjian.servers', true) IS NOT NULL THEN pg_postmaster_start_time() END
            FROM pg_stat_archiver
            """
        );
        await using var row = await ask.ExecuteReaderAsync(ct);
        await row.ReadAsync(ct);
        // Only the servers of qingjian-cluster note their base backups.
        var (works, based, started, now) = (row[0] as bool?, row[1] as DateTime?, row[2] as DateTime?, clock.GetUtcNow().UtcDateTime);
        return Part(
                "日志归档",
                works is null ? "未开启"
                    : works.Value ? "正在归档"
                    : "归档失败",
                "数据库日志随时存入归档，所有机器都损坏时靠它恢复。" + (based is null ? "" : $"最近的基础备份：{Ago(now - based.Value)}。")
            )
            .Unless(works is null, HealthLevel.Doubtful, "请按备份手册给数据库服务器设置归档目录。")
            .Unless(works is false, HealthLevel.Faulty, "日志存不进归档，并且正在占用主库的磁盘。请检查归档目录是否已挂载、是否已满。")
            .Unless(
                now - (based ?? started) > BaseOverdue,
                HealthLevel.Faulty,
                "太久没有做成基础备份。请在主库上执行 qingjian-cluster backup，按它的提示排除原因。"
            );
    }

    private static HealthPart Part(string name, string figure, string detail) =>
        new(name, HealthLevel.Sound, figure, detail) { Path = "/backups", OfHouse = true };

    private static string Ago(TimeSpan age) =>
        age.TotalMinutes switch
        {
            _ when age < -ClockSlack => "时间有误",
            < 1 => "刚刚",
            < 60 => $"{(int)age.TotalMinutes} 分钟前",
            < 48 * 60 => $"{(int)age.TotalHours} 小时前",
            _ => $"{age.Days} 天前",
        };
}
