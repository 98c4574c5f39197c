using Qingjian.Judgement.Supervision;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Supervision.Sources;

/// <summary>Gives the list and the map the link state of a source: the worst state of its loggers in use.</summary>
internal sealed class LinkConditions(IStations stations, LinkBoard links, TimeProvider clock) : ISourceConditions
{
    private static readonly SourceCondition Online = new("在线", "good", 10),
        Late = new("迟报", "near", 40),
        Silent = new("离线", "orange", 60);

    public Task<IReadOnlyDictionary<string, SourceCondition>> LoadConditions(IReadOnlyCollection<string> enterpriseIds, CancellationToken ct)
    {
        var wanted = enterpriseIds.ToHashSet();
        var now = clock.GetUtcNow();
        var worst = new Dictionary<string, SourceCondition>();
        foreach (var station in stations.All)
        {
            if (station.State != MonitorState.Active || !wanted.Contains(station.EnterpriseId))
                continue;
            // A logger that has never sent gives no condition: the source is 未联网 until its first packet.
            var condition = (links.Find(station.Mn)?.StateAt(station, now) ?? LinkState.Never) switch
            {
                LinkState.Online => Online,
                LinkState.Late => Late,
                LinkState.Silent => Silent,
                _ => null,
            };
            if (condition is not null && (!worst.TryGetValue(station.EnterpriseId, out var before) || condition.Weight > before.Weight))
                worst[station.EnterpriseId] = condition;
        }
        return Task.FromResult<IReadOnlyDictionary<string, SourceCondition>>(worst);
    }
}
