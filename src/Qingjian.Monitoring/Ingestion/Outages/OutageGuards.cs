using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Outages;

/// <summary>Who may enter or change an outage, and which times it may have.</summary>
internal sealed class OutageGuards(MonitoringDb db, IStations stations)
{
    /// <summary>An outage applies to every enterprise, so only an engineer whose area includes them all may change it.</summary>
    public Refusal? CheckArea() =>
        stations.All.All(station => station.EnterpriseId == Station.NoEnterprise || station.Division.StartsWith(db.Caller.Division, StringComparison.Ordinal))
            ? null
            : Refusal.OfCaller("outage-area", "该项认定关系到所有企业，请由管辖全部数采仪的监控工程师办理。");

    /// <param name="id">The outage that is to have these times.</param>
    public async Task<Refusal?> CheckTimes(string id, DateTimeOffset since, DateTimeOffset? endedAt, CancellationToken ct)
    {
        if (since > db.Now || since < db.Now.AddYears(-1))
            return Refusal.OfField("outage-since", "since", "开始时间应在过去一年之内，请核对日期。");
        if (endedAt > db.Now)
            return Refusal.OfField("outage-end", "endedAt", "恢复时间不能晚于当前时间。如尚未恢复，请留空，恢复后再填写。");
        if (endedAt - since < Outage.MinDuration)
            return Refusal.OfField("outage-end", "endedAt", $"恢复时间应比开始时间至少晚{Outage.MinDuration.TotalMinutes:0}分钟，请改正。");
        return await db.Set<Outage>().AnyAsync(other => other.Id != id && other.Since == since && other.State != OutageState.Withdrawn, ct)
            ? Refusal.OfField("outage-twice", "since", "已有一条从该时间开始的中断记录，请打开该记录修改。")
            : null;
    }
}
