using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Keys;

/// <summary>An engineer requests new keys for some loggers, cancels the request, or states whether their keys are shared. A logger that is offline gets its key
/// when it next reports.</summary>
internal static class AskKeyChange
{
    private const int MaxLoggers = 1000;

    /// <param name="Ids">Monitors.</param>
    internal sealed record Request(IReadOnlyList<string> Ids);

    /// <param name="Ids">Monitors.</param>
    /// <param name="Shared">They send to another platform under the same key.</param>
    internal sealed record Sharing(IReadOnlyList<string> Ids, bool? Shared);

    internal sealed record Answer(int Done, IReadOnlyList<RefusedLogger> Refused);

    internal sealed record RefusedLogger(string Id, string Name, string Why);

    public static void Map(RouteGroupBuilder keys)
    {
        keys.MapPost("/change", Change).Requires(Permission.SendCommands).WithSummary("更换数采仪的加密密钥");
        keys.MapPost("/cancel", Cancel).Requires(Permission.SendCommands).WithSummary("取消尚未完成的密钥更换");
        keys.MapPost("/sharing", StateSharing).Requires(Permission.SendCommands).WithSummary("确认密钥是否与其他平台共用");
    }

    private static async Task<Outcome<Answer>> Change(Request request, VisibleStations stations, KeyPlan plan, IMonitorKeys keys, CancellationToken ct)
    {
        var obstacles = await plan.LoadObstacleCheck(ct);
        return await ApplyToEach(request.Ids, stations, async station =>
            obstacles(station) ?? (await keys.RequestChange(station, atOnce: true, ct) ? null : "档案刚有变动，请再试一次")
        );
    }

    private static Task<Outcome<Answer>> Cancel(Request request, VisibleStations stations, IMonitorKeys keys, CancellationToken ct) =>
        ApplyToEach(request.Ids, stations, async station => await keys.Cancel(station, ct) ? null : "没有可取消的更换要求");

    private static async Task<Outcome<Answer>> StateSharing(
        Sharing request,
        VisibleStations stations,
        IMonitorKeys keys,
        LiveSignals live,
        CancellationToken ct
    )
    {
        if (request.Shared is not { } shared)
            return Refusal.OfField("keys-sharing", "shared", "请选择密钥是仅本平台使用，还是与其他平台共用。");
        var answer = await ApplyToEach(request.Ids, stations, async station =>
            await keys.StateSharing(station, shared, ct) ? null : "档案刚有变动，请再试一次"
        );
        live.Raise("inbox");
        return answer;
    }

    private static async Task<Outcome<Answer>> ApplyToEach(IReadOnlyList<string> monitors, VisibleStations stations, Func<Station, Task<string?>> refusalOf)
    {
        if (monitors.Count is 0 or > MaxLoggers)
            return Refusal.OfField("keys-count", "ids", $"请选择1至{MaxLoggers}台数采仪。");
        var ids = monitors.ToHashSet();
        var chosen = stations.All.Where(station => ids.Contains(station.MonitorId)).ToList();
        if (chosen.Count < ids.Count)
            return Refusal.NotFound;
        var refused = new List<RefusedLogger>();
        foreach (var station in chosen)
            if (await refusalOf(station) is { } why)
                refused.Add(new(station.MonitorId, $"{station.EnterpriseName} {station.Name}", why));
        return new Answer(chosen.Count - refused.Count, refused);
    }
}
