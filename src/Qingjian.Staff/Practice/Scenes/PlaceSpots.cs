namespace Qingjian.Staff.Practice.Scenes;

/// <summary>保存热点: saves all spots at once, with the pictures that remain.</summary>
internal sealed class PlaceSpots : EntityAction<Scene, PlaceSpots.Request>
{
    private const int MaxSpots = 40;

    internal sealed record Request(long Version, IReadOnlyList<string> Pictures, IReadOnlyList<HotSpot> Spots) : IRequest;

    public override Task<Refusal?> Execute(Scene entity, Request request, UnitOfWork work)
    {
        (entity.Pictures, entity.Spots) = (
            [.. entity.Pictures.Intersect(request.Pictures)],
            [.. request.Spots.OfType<HotSpot>().Select(spot => spot.Normalise())]
        );
        work.AddHistory($"保存{entity.Spots.Count}个热点");
        return Task.FromResult(ValidateScene(entity));
    }

    private static Refusal? ValidateScene(Scene scene)
    {
        if (scene.Pictures.Count == 0 || scene.Spots.Count > MaxSpots)
            return Refusal.Of("scene-size", $"场景至少须保留一张照片，热点不超过{MaxSpots}个。");
        foreach (var (place, spot) in scene.Spots.Index())
            if (spot.CheckPlayable(scene.Pictures) is { } lack)
                return Refusal.OfField("scene-spot", $"spot{place}", $"第{place + 1}个热点：{lack}。");
        return null;
    }
}
