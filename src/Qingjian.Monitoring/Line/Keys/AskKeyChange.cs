using Qingjian.Monitoring.Line.Gateway;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Line.Keys;

/// <summary>An engineer asks for new keys for some loggers, or takes that back. A logger that is offline gets its key when it next reports.</summary>
internal static class AskKeyChange
{
    private const int Most = 1000;

    /// <param name="Ids">Monitors.</param>
    internal sealed record Request(IReadOnlyList<string> Ids);

    internal sealed record Answer(int Done, IReadOnlyList<LeftOut> Refused);

    internal sealed record LeftOut(string Id, string Name, string Why);

    public static void Map(RouteGroupBuilder keys)
    {
        keys.MapPost("/change", Change).Requires(Duty.SendCommands).WithSummary("更换数采仪的加密密钥");
        keys.MapPost("/cancel", Cancel).Requires(Duty.SendCommands).WithSummary("取消尚未完成的密钥更换");
    }

    private static async Task<Results<Ok<Answer>, ProblemHttpResult>> Change(
        Request request,
        VisibleStations stations,
        KeyPlan plan,
        IMonitorKeys keys,
        CancellationToken stop
    )
    {
        var obstacles = await plan.Obstacles(stop);
        return await Each(request, stations, async station =>
            obstacles(station) ?? (await keys.Want(station, atOnce: true, stop) ? null : "档案刚有变动，请再试一次")
        );
    }

    private static Task<Results<Ok<Answer>, ProblemHttpResult>> Cancel(Request request, VisibleStations stations, IMonitorKeys keys, CancellationToken stop) =>
        Each(request, stations, async station => await keys.Cancel(station, stop) ? null : "没有可以取消的更换要求");

    private static async Task<Results<Ok<Answer>, ProblemHttpResult>> Each(Request request, VisibleStations stations, Func<Station, Task<string?>> refusalOf)
    {
        if (request.Ids.Count is 0 or > Most)
            return Refusal.OfField("keys-count", "ids", $"请选择1至{Most}台数采仪。").ToProblem();
        var ids = request.Ids.ToHashSet();
        var chosen = stations.All.Where(station => ids.Contains(station.MonitorId)).ToList();
        if (chosen.Count < ids.Count)
            return Problems.NotFound();
        var refused = new List<LeftOut>();
        foreach (var station in chosen)
            if (await refusalOf(station) is { } why)
                refused.Add(new(station.MonitorId, $"{station.EnterpriseName} {station.Name}", why));
        return TypedResults.Ok(new Answer(chosen.Count - refused.Count, refused));
    }
}
