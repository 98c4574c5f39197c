using Qingjian.Platform.Lives;
using Qingjian.Registry.Contract;
using Qingjian.Vocabulary;

namespace Qingjian.Monitoring.Line.Outages;

/// <summary>Whose fault it was. The ruling holds for every enterprise, so it is for an engineer whose area has them all.</summary>
internal sealed class RuleOnOutage(IStations stations) : ActOn<Outage, Reasoned>
{
    public override Task<Refusal?> Not(Outage thing, Work work) =>
        Task.FromResult(
            stations.All.All(station =>
                station.EnterpriseId == Station.NoEnterprise || station.Division.StartsWith(work.Caller.Division, StringComparison.Ordinal)
            )
                ? null
                : Refusal.OfCaller("outage-area", "这项认定关系到所有企业，请由管辖全部数采仪的监控工程师办理。")
        );

    public override Task<Refusal?> Do(Outage thing, Reasoned ask, Work work) => Task.FromResult<Refusal?>(null);
}
