using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Platform.Operations.Health;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Forwarding;

/// <summary>Tells the administrator when an upper platform gets nothing. An installation that forwards to no platform has no such health check.</summary>
internal sealed class RelayHealth(MonitoringDb db, PacketScan scan, IStations stations, IOptions<GatewayOptions> gateway) : IHealthSource
{
    private static readonly TimeSpan MaxFailureTime = TimeSpan.FromMinutes(30);

    public async Task<IReadOnlyList<HealthPart>> CheckHealth(CancellationToken ct)
    {
        var all = new List<(Relay Relay, ReadRelays.Figures Figures)>();
        foreach (var relay in await db.Set<Relay>().AsNoTracking().Where(row => row.State != RelayState.Ended).ToListAsync(ct))
            all.Add((relay, await ReadRelays.LoadFigures(relay, db, scan, stations, ct)));
        if (all.Count == 0)
            return [];
        var running = all.FindAll(each => each.Relay.State == RelayState.Running);
        var failingRelays = running.FindAll(each => each.Figures.Line is not (RelayLine.Flowing or RelayLine.Untried));
        var advice = $"{string.Join('、', failingRelays.Select(each => each.Relay.Name))}未收到数据。请检查线路，并请监控工程师在“数据转发”中查看原因。";
        return
        [
            new HealthPart("数据转发", HealthLevel.Sound, $"{all.Sum(each => each.Figures.Waiting)} 条待发", $"向 {running.Count} 个上级平台转发。")
            {
                OfHouse = true,
            }
                .WorsenIf(failingRelays.Count > 0, HealthLevel.Doubtful, advice)
                .WorsenIf(
                    all.Exists(each => db.Now - each.Figures.OldestAt > gateway.Value.KeepRaw),
                    HealthLevel.Doubtful,
                    "有报文已过保存期，因为尚未转发而未清理。请监控工程师恢复或停用该转发。"
                )
                .WorsenIf(
                    running.Exists(each => !each.Figures.Attended),
                    HealthLevel.Faulty,
                    "没有正在转发的程序。请确认承担 worker 的程序在运行，并且设置了 Forwarding:Networks。"
                )
                .WorsenIf(failingRelays.Exists(each => db.Now - each.Figures.LineSince > MaxFailureTime), HealthLevel.Faulty, advice),
        ];
    }
}
