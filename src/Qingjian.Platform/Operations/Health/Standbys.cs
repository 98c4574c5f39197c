using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Platform.Operations.Health;

internal enum StandbyState
{
    /// <summary>Commits may wait for it.</summary>
    [Label("同步", Tone.Good)]
    Synchronous,

    [Label("异步", Tone.Accent)]
    Asynchronous,

    [Label("追赶中", Tone.Near)]
    CatchingUp,

    [Label("未连接", Tone.Bad)]
    Missing,

    /// <summary>The program's database account is not in <c>pg_read_all_stats</c>.</summary>
    [Label("无权查看", Tone.Paused)]
    Hidden,
}

/// <summary>A standby of PostgreSQL as its primary sees it.</summary>
/// <param name="LagSeconds">From a commit until it was replayed there; null where the primary does not know.</param>
/// <param name="LagBytes">Of the write-ahead log, not yet replayed there.</param>
internal sealed record Standby(string Name, StandbyState State, double? LagSeconds, long? LagBytes);

/// <summary>The standbys that follow the database, and those that its settings name but that are not connected. A standalone program without standbys has no
/// such health part.</summary>
internal sealed partial class Standbys(MainDatabase database, Node node, PlatformDb db) : IHealthSource
{
    private const string Name = "数据库备库";

    // The most data, in seconds, that a cluster may lose with its primary.
    private const int LongestLagSeconds = 60;

    // A base backup and a receiver of the log are no standbys: they replay nothing. The lag in time is empty once nothing is written.
    private const string ConnectedSql = """
        SELECT application_name, state, sync_state, extract(epoch FROM replay_lag)::float8, (pg_current_wal_lsn() - replay_lsn)::bigint
        FROM pg_stat_replication WHERE state IS NULL OR (state <> 'backup' AND replay_lsn IS NOT NULL)
        """;

    // Patroni names only the standby that it has chosen, so its servers list their members in our own settings.
    private const string ExpectedSql = """
        SELECT coalesce(current_setting('qingjian.servers', true), current_setting('synchronous_standby_names')),
            coalesce(current_setting('qingjian.server', true), current_setting('cluster_name'))
        """;

    public async Task<IReadOnlyList<HealthPart>> CheckHealth(CancellationToken ct) =>
        await Read(ct) is var all && (all.Count > 0 || node.Clustered) ? [BuildPart(all, await IsStandbyNeeded(ct))] : [];

    // One program on one database server is no cluster, even if it has roles.
    private async Task<bool> IsStandbyNeeded(CancellationToken ct) =>
        database.Postgres.Several || (node.Clustered && await db.Set<ProgramRow>().CountAsync(row => row.Id.StartsWith("named "), ct) > 1);

    public async Task<IReadOnlyList<Standby>> Read(CancellationToken ct)
    {
        if (database.Kind != StorageKind.Postgres)
            return [];
        await using var query = database.Postgres.CreateCommand($"{ConnectedSql}; {ExpectedSql}");
        await using var rows = await query.ExecuteReaderAsync(ct);
        List<Standby> connected = [];
        while (await rows.ReadAsync(ct))
        {
            var state =
                rows[1] is DBNull ? StandbyState.Hidden
                : rows[1] is not "streaming" ? StandbyState.CatchingUp
                : rows[2] is "async" ? StandbyState.Asynchronous
                : StandbyState.Synchronous;
            var behind = rows[4] as long?;
            connected.Add(new(rows.GetString(0), state, behind == 0 ? 0 : rows[3] as double?, behind));
        }
        await rows.NextResultAsync(ct);
        await rows.ReadAsync(ct);
        return AddMissing(connected, rows.GetString(0), rows.GetString(1));
    }

    /// <summary>Adds the expected standbys that are missing, and sorts all by name.</summary>
    /// <param name="named">The setting <c>synchronous_standby_names</c>.</param>
    /// <param name="primary">The primary's own name, which appears in the setting when all servers share that setting.</param>
    public static List<Standby> AddMissing(IReadOnlyList<Standby> connected, string named, string primary)
    {
        var missing = named[(named.IndexOf('(', StringComparison.Ordinal) + 1)..]
            .Split(',')
            .Select(name => Around().Replace(name, ""))
            .Except(["", "*", primary, .. connected.Select(one => one.Name)], StringComparer.OrdinalIgnoreCase)
            .Select(name => new Standby(name, StandbyState.Missing, LagSeconds: null, LagBytes: null));
        return [.. connected.Concat(missing).OrderBy(one => one.Name, StringComparer.Ordinal)];
    }

    /// <param name="needed">The installation is meant to outlive a machine, so the lack of a synchronous standby is an alarm of the highest level.</param>
    public static HealthPart BuildPart(IReadOnlyList<Standby> all, bool needed = false)
    {
        var noSynchronous = !all.Any(one => one.State is StandbyState.Synchronous or StandbyState.Hidden);
        var missing = all.Count(one => one.State == StandbyState.Missing);
        var detail = all.Count == 0 ? "数据库没有备库。" : string.Join("，", all.Select(one => $"{one.Name} {one.State.InChinese()}")) + "。";
        return new HealthPart(Name, HealthLevel.Sound, noSynchronous && needed ? "没有同步备库" : $"{all.Count - missing} / {all.Count} 台在线", detail)
        {
            OfHouse = true,
            Grave = noSynchronous && needed,
        }
            .WorsenIf(
                all.All(one => one.State == StandbyState.Asynchronous),
                needed ? HealthLevel.Faulty : HealthLevel.Doubtful,
                "没有同步备库，主库损坏会丢失已应答的报文。请按手册《三台服务器》建立备库；如自行管理数据库，请将备库写入 PostgreSQL 的 synchronous_standby_names。"
            )
            .WorsenIf(noSynchronous && needed, HealthLevel.Faulty, "没有同步备库，数据库不能安全写入。请立即恢复备库所在的服务器。")
            .WorsenIf(all.Any(one => one.State == StandbyState.CatchingUp), HealthLevel.Doubtful, "有备库正在追赶，追上之前不能接替主库。")
            .WorsenIf(
                missing > 0,
                HealthLevel.Faulty,
                "同步备库全部失去后，数据库就不能写入。请检查未连接的那台服务器及其数据库服务，办法见手册《三台服务器》。"
            )
            .WorsenIf(all.Any(one => one.LagSeconds > LongestLagSeconds), HealthLevel.Faulty, "有备库落后一分钟以上。请检查其磁盘和网络。");
    }

    /// <summary>Parts as they are shown while nothing can be written. Most of them fail then, and their own advice would mislead.</summary>
    public static List<HealthPart> PutCauseFirst(IEnumerable<HealthPart> parts) =>
        [
            .. parts
                .OrderBy(part => part.Name != Name)
                .Select(part =>
                    part is { Name: not Name, Advice: { } ownAdvice } ? part with { Advice = $"请先恢复数据库备库。恢复后如果仍有此项：{ownAdvice}" } : part
                ),
        ];

    [GeneratedRegex("""^[\s"]+|[\s")]+$""")]
    private static partial Regex Around();
}
