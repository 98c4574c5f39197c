namespace Qingjian.Monitoring.Judging.Incineration;

/// <summary>装树联: the cockpit of one plant on a day.</summary>
internal static class ShowPlant
{
    public static void Map(RouteGroupBuilder incineration) =>
        incineration.MapGet("/plants/{enterpriseId}", Handle).Requires(Permission.ReadReadings).WithSummary("垃圾焚烧厂详情");

    private static async Task<Outcome<PlantView>> Handle(
        string enterpriseId,
        WatchPlant watch,
        TimeProvider clock,
        CancellationToken ct,
        DateOnly? day = null
    ) => await watch.BuildPlantView(enterpriseId, day ?? BeijingTime.DayOf(clock.GetUtcNow()), ct) is { } plant ? plant : Refusal.NotFound;
}
