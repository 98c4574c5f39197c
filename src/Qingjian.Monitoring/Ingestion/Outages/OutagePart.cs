using Qingjian.Platform.Operations.Health;

namespace Qingjian.Monitoring.Ingestion.Outages;

/// <summary>Warns the administrator when the gateways are listening but receive nothing. If no gateway is listening, the gateways' own health parts report
/// that.</summary>
internal sealed class OutagePart(MonitoringDb db) : IHealthSource
{
    public async Task<IReadOnlyList<HealthPart>> CheckHealth(CancellationToken ct)
    {
        var open = db.Set<Outage>().AsNoTracking().Where(outage => outage.EndedAt == null);
        if (await open.FirstOrDefaultAsync(outage => outage.State == OutageState.Ours && outage.Cause == OutageCause.NoPackets, ct) is not { } found)
            return [];
        return
        [
            new(
                "平台中断",
                HealthLevel.Faulty,
                "未收到任何报文",
                $"自{BeijingTime.ClockOf(found.Since):M月d日HH:mm}起所有数采仪均未上报，该时段不计为企业断线。"
            )
            {
                Advice = "请检查专线、防火墙和端口映射。如查明并非平台原因，请监控工程师在“平台中断”中认定。",
                OfHouse = true,
            },
        ];
    }
}
