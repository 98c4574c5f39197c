using System.Diagnostics;
using Npgsql;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Monitoring.Ingestion.Storage;
using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Monitoring.Ingestion.Clustering;

/// <summary>A gateway or worker as it last reported itself.</summary>
/// <param name="Gateway">Null where it does not listen.</param>
/// <param name="ListeningSince">Since when it has taken packets without a longer break.</param>
/// <param name="Lanes">The lanes it holds; null where it is not a worker.</param>
internal sealed record Colleague(string Name, GatewayReport? Gateway, DateTimeOffset? ListeningSince, int[]? Lanes);

/// <summary>Tracks which gateways and workers of the cluster are running. Each reports itself every second.</summary>
internal sealed class Colleagues(
    MainDatabase database,
    Node node,
    GatewayService gateway,
    GatewayHealth health,
    OwnLanes lanes,
    TimeProvider clock,
    ILogger<Colleagues> log
) : ClusterLoop(node.Clustered, TimeSpan.FromSeconds(1), log)
{
    // Equal to the time for which a lease outlives a machine that has fallen silent.
    private static readonly TimeSpan SilenceTimeout = TimeSpan.FromSeconds(15);

    // A fail-over takes less time than this, and no logger counts as offline because of one.
    private static readonly TimeSpan LongerBreak = TimeSpan.FromMinutes(2);

    private readonly KeptSession session = new(database, $"qingjian {node.Name} colleagues");
    private volatile Snapshot snapshot = new([], 0);
    private DateTimeOffset? listeningSince;
    private long storingAt;

    private sealed record Snapshot(IReadOnlyList<Colleague> Present, long At);

    /// <summary>The running programs by name, including this one. Empty while this program cannot query the database.</summary>
    public IReadOnlyList<Colleague> Present => snapshot is var last && Stopwatch.GetElapsedTime(last.At) < SilenceTimeout ? last.Present : [];

    /// <summary>False in the first moment after the start.</summary>
    public bool HasLooked => snapshot.At != 0;

    /// <summary>The gateways among them.</summary>
    public IReadOnlyList<Colleague> Gateways => [.. Present.Where(each => each.Gateway is not null)];

    protected override Task Step(CancellationToken ct) =>
        session.Use(
            async connection =>
            {
                if (node.HasAnyRole(NodeRoles.Gateway | NodeRoles.Worker))
                    await ReportSelf(connection, ct);
                await using var query = connection.Command(
                    $"SELECT report FROM monitoring_node WHERE seen_at > {NowSql} - $1",
                    (long)SilenceTimeout.TotalMilliseconds
                );
                await using var rows = await query.ExecuteReaderAsync(ct);
                var present = new List<Colleague>();
                while (await rows.ReadAsync(ct))
                    present.Add(JsonSerializer.Deserialize<Colleague>(rows.GetString(0))!);
                snapshot = new([.. present.OrderBy(each => each.Name, StringComparer.Ordinal)], Stopwatch.GetTimestamp());
            },
            ct
        );

    private async Task ReportSelf(NpgsqlConnection connection, CancellationToken ct)
    {
        var report = gateway.Port == 0 ? null : GatewayReport.Of(gateway, health);
        var storing = report is { Fault: null };
        if (listeningSince is null || Stopwatch.GetElapsedTime(storingAt) > LongerBreak)
            listeningSince = storing ? clock.GetUtcNow() : null;
        var me = new Colleague(node.Name, report, listeningSince, node.HasAnyRole(NodeRoles.Worker) ? [.. lanes.Mine.Numbers] : null);
        await using var upsert = connection.Command(
            $"INSERT INTO monitoring_node VALUES ($1, $2, {NowSql}) ON CONFLICT (name) DO UPDATE SET report = excluded.report, seen_at = excluded.seen_at",
            node.Name,
            JsonSerializer.Serialize(me)
        );
        await upsert.ExecuteNonQueryAsync(ct);
        if (storing)
            storingAt = Stopwatch.GetTimestamp();
    }

    // Announces the shutdown, so that the others need not wait for the timeout.
    public override async Task StopAsync(CancellationToken ct)
    {
        await base.StopAsync(ct);
        if (!IsEnabled || !node.HasAnyRole(NodeRoles.Gateway | NodeRoles.Worker))
            return;
        try
        {
            await session.Use(
                async connection =>
                {
                    await using var leave = connection.Command("UPDATE monitoring_node SET seen_at = 0 WHERE name = $1", node.Name);
                    await leave.ExecuteNonQueryAsync(ct);
                },
                ct
            );
        }
        catch (Exception fault) when (fault.IsStoreFault() || fault is OperationCanceledException)
        {
            log.LogDebug(fault, "The others could not be told of this end.");
        }
    }

    public override void Dispose()
    {
        base.Dispose();
        session.Dispose();
    }
}
