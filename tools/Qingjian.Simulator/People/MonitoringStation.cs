using Qingjian.Simulator.Sites;

namespace Qingjian.Simulator.People;

/// <summary>The engineer who registers the sites of the demo city, and the network that sends their hours.</summary>
internal sealed class MonitoringStation(Func<string, CancellationToken, Task<Person>> signIn, TimeProvider clock)
{
    private const int HistoryDays = 62;
    private static readonly TimeSpan Beijing = TimeSpan.FromHours(8);

    private long? sent;

    /// <summary>Sends the hours that have ended since the last time.</summary>
    public async Task<bool> Measure(CancellationToken ct)
    {
        var now = (clock.GetUtcNow() + Beijing).ToUnixTimeSeconds() / 3600;
        if (sent == now)
            return true;
        var engineer = await signIn("jiankong", ct);
        var known = (await engineer.Get("api/sites/all", ct))
            .EnumerateArray()
            .ToDictionary(site => site.GetProperty("code").GetString()!, site => site.GetProperty("id").GetString());
        var first = sent ?? now - HistoryDays * 24;
        var haze = await Haze.Find(engineer, DateOnly.FromDateTime(clock.GetUtcNow().ToOffset(Beijing).DateTime), ct);
        foreach (var site in DemoSite.All)
        {
            var id = known.GetValueOrDefault(site.Code) ?? (await engineer.Post("api/sites", site, ct)).GetProperty("id").GetString();
            var rows = Enumerable
                .Range(0, (int)(now - first))
                .Select(later => new
                {
                    at = DateTimeOffset.FromUnixTimeSeconds((first + later) * 3600) - Beijing,
                    values = haze.Over(site, first + later, site.At(first + later)),
                })
                .Where(row => row.values is not null)
                .ToList();
            if (rows.Count > 0)
                await engineer.Post($"api/sites/{id}/values", new { rows }, ct);
        }
        sent = now;
        return true;
    }
}
