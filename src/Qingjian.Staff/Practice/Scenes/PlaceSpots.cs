namespace Qingjian.Staff.Practice.Scenes;

/// <summary>保存热点: saves all spots at once, with the pictures that remain.</summary>
internal sealed class PlaceSpots : EntityAction<Scene, PlaceSpots.Request>
{
    private const int Max = 40;

    internal sealed record Request(long Version, IReadOnlyList<string> Pictures, IReadOnlyList<HotSpot> Spots) : IRequest;

    public override Task<Refusal?> Execute(Scene entity, Request request, UnitOfWork work)
    {
        (entity.Pictures, entity.Spots) = ([.. entity.Pictures.Intersect(request.Pictures)], [.. request.Spots.OfType<HotSpot>().Select(spot => spot.Tidy())]);
        work.AddHistory($"保存{entity.Spots.Count}个热点");
        return Task.FromResult(Fault(entity));
    }

    private static Refusal? Fault(Scene scene)
    {
        if (scene.Pictures.Count == 0 || scene.Spots.Count > Max)
            return Refusal.Of("scene-size", $"场景至少要留一张照片，热点不超过{Max}个。");
        foreach (var (place, spot) in scene.Spots.Index())
            if (spot.Lack(scene.Pictures) is { } lack)
                return Refusal.OfField("scene-spot", $"spot{place}", $"第{place + 1}个热点：{lack}。");
        return null;
    }
}
