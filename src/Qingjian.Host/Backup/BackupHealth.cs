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

    public async Task<IReadOnlyList<HealthPart>> CheckHealth(CancellationToken ct) =>
        [.. new[] { await AssessBackups(ct), await AssessDrills(ct), await AssessArchive(ct) }.OfType<HealthPart>()];

    public async Task<HealthPart> AssessBackups(CancellationToken ct)
    {
        var (now, lastGood, pace) = (clock.GetUtcNow(), await book.FindLastGood(ct), options.Value.ScheduleInterval(database.Shared));
        var since = lastGood?.At ?? (ProgramVersions.Read(database.Folder) is [var first, ..] ? first.Since : now);
        var scheduled = pace is null ? null : await book.FindLastScheduled(ct);
        var part = lastGood is null
            ? BuildPart("备份", "还没有备份", "没有完好的备份记录。")
            : BuildPart(
                "备份",
                FormatAge(now - since),
                $"最近一次备份于{BeijingTime.ClockOf(since):yyyy-MM-dd HH:mm}，{HealthPart.FormatSize(lastGood.Bytes ?? 0)}。"
            );
        return part.WorsenIf(
                await book.ListLatest(1, ct) is [var last] && last.Id != lastGood?.Id,
                HealthLevel.Faulty,
                "最近一次备份失败或核验不符。请按列表中的说明排除原因。"
            )
            .WorsenIf(
                lastGood?.At > now + ClockSlack,
                HealthLevel.Faulty,
                "最近一份备份的时间晚于当前时间，无法判断备份是否及时。请核对服务器时钟，并立即备份。"
            )
            .WorsenIf(lastGood is null, HealthLevel.Doubtful, "请进行首次备份。")
            .WorsenIf(
                !await IsOnOtherDisk(ct),
                HealthLevel.Doubtful,
                "备份和数据在同一块磁盘上，磁盘损坏时会一起丢失。请系统管理员在“系统设置”中将另一块磁盘或网络存储设为第二存放处；设置后，下次自动备份时生效。"
            )
            .WorsenIf(
                now - since > BackupOverdue || now - since > 2 * pace + TimeSpan.FromMinutes(10),
                HealthLevel.Faulty,
                "长时间未备份，磁盘损坏时该时段的数据无法找回。请立即备份，并检查自动备份。"
            )
            .WorsenIf(scheduled?.SecondFault is not null, HealthLevel.Faulty, "最近的备份未存入第二存放处。请按列表中的说明排除原因。");
    }

    /// <summary>Whether the newest good backup, or the newest scheduled one, survives the loss of the data's disk. A manual backup has no second place.
    /// </summary>
    public async Task<bool> IsOnOtherDisk(CancellationToken ct) =>
        await book.FindLastGood(ct) is { OnOtherDisk: true }
        || (options.Value.ScheduleInterval(database.Shared) is not null && await book.FindLastScheduled(ct) is { OnOtherDisk: true, Mismatch: null });

    /// <returns>Null in an installation that has never run a drill and has no backup, or no folder for backups.</returns>
    public async Task<HealthPart?> AssessDrills(CancellationToken ct)
    {
        const string name = "恢复演练";
        var (now, drillsExpected) = (clock.GetUtcNow(), options.Value.Folder is { Length: > 0 } && await book.FindFirstTime(ct) is not null);
        var advice = options.Value.CanDrill(database.Kind) ? "请进行一次演练。" : "请按备份手册指定演练用的数据库服务器。";
        if (await book.ListDrills(1, ct) is not [var last])
            return !drillsExpected
                ? null
                : BuildPart(name, "还没有演练", "尚未验证备份能否恢复。")
                    .WorsenIf(!options.Value.CanDrill(database.Kind), HealthLevel.Doubtful, advice)
                    .WorsenIf(now - await book.FindFirstTime(ct) > DrillOverdue, HealthLevel.Faulty, $"备份已有一个多月，尚未演练。{advice}");
        var (goal, day) = (Drill.GoalSeconds(last.Bytes ?? 0), $"{BeijingTime.DayOf(last.At):yyyy-MM-dd}");
        return BuildPart(
                name,
                FormatAge(now - last.At),
                last.Fault is null ? $"{day}恢复并核验用时 {last.Seconds} 秒，目标 {goal} 秒。" : $"{day}的演练未通过。"
            )
            .WorsenIf(last.Fault is not null, HealthLevel.Faulty, "最近一次演练失败，备份可能无法恢复。请排除原因后再演练一次。")
            .WorsenIf(last.At > now + ClockSlack, HealthLevel.Faulty, $"最近一次演练的时间晚于当前时间。请核对服务器时钟。{advice}")
            .WorsenIf(now - last.At > DrillOverdue, HealthLevel.Faulty, $"已超过一个月未演练。{advice}")
            .WorsenIf(last.Seconds > goal, HealthLevel.Doubtful, "恢复用时超过目标。请检查备份盘和网络的速度。");
    }

    /// <returns>Null outside a cluster.</returns>
    public async Task<HealthPart?> AssessArchive(CancellationToken ct)
    {
        if (!database.Shared)
            return null;
        await using var command = database.Postgres.CreateCommand(
            """
            SELECT CASE WHEN current_setting('archive_mode') <> 'off'
                THEN last_failed_time IS NULL OR last_failed_time < coalesce(last_archived_time, '-infinity') END,
                (SELECT to_timestamp(substring(shobj_description(oid, 'pg_database') FROM '^qingjian base backup ([0-9]+)$')::bigint)
                    FROM pg_database WHERE datname = 'postgres'),
                CASE WHEN current_setting('qingjian.servers', true) IS NOT NULL THEN pg_postmaster_start_time() END
            FROM pg_stat_archiver
            """
        );
        await using var row = await command.ExecuteReaderAsync(ct);
        await row.ReadAsync(ct);
        // Only the servers of qingjian-cluster note their base backups.
        var (archiveWorks, baseBackupAt, started, now) = (row[0] as bool?, row[1] as DateTime?, row[2] as DateTime?, clock.GetUtcNow().UtcDateTime);
        return BuildPart(
                "日志归档",
                archiveWorks is null ? "未开启"
                    : archiveWorks.Value ? "正在归档"
                    : "归档失败",
                "数据库日志随时存入归档，所有机器均损坏时可据此恢复。"
                    + (baseBackupAt is null ? "" : $"最近的基础备份：{FormatAge(now - baseBackupAt.Value)}。")
            )
            .WorsenIf(archiveWorks is null, HealthLevel.Doubtful, "请按备份手册给数据库服务器设置归档目录。")
            .WorsenIf(archiveWorks is false, HealthLevel.Faulty, "日志无法归档，并且正在占用主库的磁盘。请检查归档目录是否已挂载、是否已满。")
            .WorsenIf(
                now - (baseBackupAt ?? started) > BaseOverdue,
                HealthLevel.Faulty,
                "长时间未完成基础备份。请在主库上执行 qingjian-cluster backup，按提示排除原因。"
            );
    }

    private static HealthPart BuildPart(string name, string figure, string detail) =>
        new(name, HealthLevel.Sound, figure, detail) { Path = "/backups", OfHouse = true };

    private static string FormatAge(TimeSpan age) =>
        age.TotalMinutes switch
        {
            _ when age < -ClockSlack => "时间有误",
            < 1 => "刚刚",
            < 60 => $"{(int)age.TotalMinutes} 分钟前",
            < 48 * 60 => $"{(int)age.TotalHours} 小时前",
            _ => $"{age.Days} 天前",
        };
}
