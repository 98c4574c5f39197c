using System.Diagnostics;
using Npgsql;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Monitoring.Ingestion.Storage;
using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Monitoring.Ingestion.Clustering;

/// <summary>Merges the lines of all gateways into one board: each program writes its own part of a line and reads the parts of the others. A new or closed
/// connection is published within a second; counts are published less often the more lines there are.</summary>
internal sealed class ShareLinks(MainDatabase database, Node node, Colleagues colleagues, LinkBoard links, LiveSignals live, ILogger<ShareLinks> log)
    : ClusterLoop(node.Clustered, TimeSpan.FromSeconds(1), log)
{
    private const int LinesASecond = 200,
        BatchSize = 2000;

    // Well within the time after which a line is shown as late.
    private const int LongestRestSeconds = 30;

    private const string NextBeat = "(SELECT coalesce(max(beat), 0) + 1 FROM monitoring_link_part WHERE node = $1)";

    private readonly KeptSession session = new(database, $"qingjian {node.Name} links");
    private readonly Dictionary<Link, (long At, int Connections)> lastPublished = [];
    private readonly Dictionary<string, long> beats = new(StringComparer.Ordinal);
    private bool begun;

    protected override async Task Step(CancellationToken ct)
    {
        try
        {
            await session.Use(
                async connection =>
                {
                    await PublishOwnLinks(connection, TimeSpan.FromSeconds(Math.Min(lastPublished.Count / LinesASecond, LongestRestSeconds)), ct);
                    await ReadOtherLinks(connection, ct);
                },
                ct
            );
        }
        catch
        {
            // After a fail-over, the next database server may lack some of what this one returned, so everything is read again.
            beats.Clear();
            throw;
        }
    }

    private async Task PublishOwnLinks(NpgsqlConnection connection, TimeSpan minInterval, CancellationToken ct)
    {
        if (!begun)
        {
            // Clears the connections left over from this program's previous run.
            await using var cut = connection.Command(
                $"UPDATE monitoring_link_part SET connections = 0, beat = {NextBeat} WHERE node = $1 AND connections > 0",
                node.Name
            );
            await cut.ExecuteNonQueryAsync(ct);
            begun = true;
        }
        foreach (var some in ListDueLinks(minInterval).Chunk(BatchSize))
            try
            {
                await using var write = connection.Command(
                    $"""
                    INSERT INTO monitoring_link_part SELECT $1, part.*, {NextBeat} FROM unnest($2, $3, $4) part
                    ON CONFLICT (node, mn) DO UPDATE SET state = excluded.state, connections = excluded.connections, beat = excluded.beat
                    """,
                    node.Name,
                    Array.ConvertAll(some, each => each.Link.Mn),
                    Array.ConvertAll(some, each => JsonSerializer.Serialize(each.Memory)),
                    Array.ConvertAll(some, each => each.Connections)
                );
                await write.ExecuteNonQueryAsync(ct);
                foreach (var (link, _, connections) in some)
                    lastPublished[link] = (Stopwatch.GetTimestamp(), connections);
            }
            catch
            {
                Array.ForEach(some, each => each.Link.MarkChanged());
                throw;
            }
    }

    private IEnumerable<(Link Link, LinkMemory Memory, int Connections)> ListDueLinks(TimeSpan minInterval)
    {
        foreach (var link in links.All)
        {
            var (last, connections) = (lastPublished.GetValueOrDefault(link), link.Connections);
            if (connections != last.Connections)
                link.MarkChanged();
            else if (Stopwatch.GetElapsedTime(last.At) < minInterval)
                continue;
            if (link.TakeChanged() is { } memory)
                yield return (link, memory, connections);
        }
    }

    private async Task ReadOtherLinks(NpgsqlConnection connection, CancellationToken ct)
    {
        var gateways = colleagues.Gateways.Select(each => each.Name).ToHashSet(StringComparer.Ordinal);
        var hasChanged = !gateways.SetEquals(links.Gateways);
        links.Gateways = gateways;
        await using var ask = connection.Command(
            """
            SELECT n.name, p.mn, p.state, p.connections, p.beat FROM monitoring_node n LEFT JOIN unnest($2, $3) known (name, beat) USING (name)
            CROSS JOIN LATERAL (SELECT * FROM monitoring_link_part WHERE node = n.name AND beat > coalesce(known.beat, 0) ORDER BY beat) p WHERE n.name <> $1
            """,
            node.Name,
            beats.Keys.ToArray(),
            beats.Values.ToArray()
        );
        await using var rows = await ask.ExecuteReaderAsync(ct);
        while (await rows.ReadAsync(ct))
        {
            var other = string.Intern(rows.GetString(0));
            links.GetOrAdd(rows.GetString(1)).SetNodePart(other, JsonSerializer.Deserialize<LinkMemory>(rows.GetString(2))!, rows.GetInt32(3));
            beats[other] = Math.Max(beats.GetValueOrDefault(other), rows.GetInt64(4));
            hasChanged = true;
        }
        if (hasChanged && node.HasAnyRole(NodeRoles.Web))
            live.Raise("packets");
    }

    // The gateway has already stopped, so its last counts are written too.
    public override async Task StopAsync(CancellationToken ct)
    {
        await base.StopAsync(ct);
        try
        {
            if (IsEnabled && ExecuteTask is { IsCompleted: true })
                await session.Use(connection => PublishOwnLinks(connection, TimeSpan.Zero, ct), ct);
        }
        catch (Exception fault) when (fault.IsStoreFault() || fault is OperationCanceledException)
        {
            log.LogWarning(fault, "The last counts of the lines could not be kept.");
        }
    }

    public override void Dispose()
    {
        base.Dispose();
        session.Dispose();
    }
}
