using Qingjian.Judgement.Supervision;
using Qingjian.Platform.Core.Overview;

namespace Qingjian.Monitoring.Ingestion.Gateway;

/// <summary>The current state of the lines to the loggers.</summary>
internal sealed class LinksOverview(VisibleStations stations, LinkBoard links, TimeProvider clock) : IOverviewSource
{
    public int Order => 10;

    public Task<IReadOnlyList<OverviewCard>> Read(string area, CancellationToken ct)
    {
        var now = clock.GetUtcNow();
        var states = stations
            .All.Where(station => station.Division.StartsWith(area, StringComparison.Ordinal))
            .Select(station => links.Find(station.Mn)?.StateAt(station, now) ?? LinkState.Never)
            .ToList();
        var online = states.Count(state => state == LinkState.Online);
        return Task.FromResult<IReadOnlyList<OverviewCard>>([
            Card("links", "联网数采仪", "登记在册的数采仪", states.Count, "/links") with
            {
                Note = states.Count == 0 ? null : $"在线率 {online * 100m / states.Count:0.0}%",
            },
            Card("links-online", "在线", "按时上报的数采仪", online, "/links?state=online"),
            Card("links-late", "迟报", "超过上报间隔、还没有到离线时限的数采仪", states.Count(state => state == LinkState.Late), "/links?state=late")
                .NearAboveZero(),
            Card("links-silent", "离线", "超过离线时限没有上报的数采仪", states.Count(state => state == LinkState.Silent), "/links?state=silent")
                .BadAboveZero(),
        ]);

        static OverviewCard Card(string key, string title, string definition, int value, string path) =>
            new(key, "联网", title, value, "台", definition, path, Permission.ReadReadings);
    }
}
