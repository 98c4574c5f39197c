using Qingjian.Staff.Practice.Scenes;

namespace Qingjian.Staff.Practice.Runs;

/// <summary>A click on the picture. Only the server knows where the faults are.</summary>
internal sealed class PointAtFault : ActOn<SceneRun, PointAtFault.Request>
{
    internal sealed record Request(long Version, string Picture, double X, double Y) : IAsk;

    public override Task<Refusal?> Not(SceneRun thing, Work work) =>
        Task.FromResult(
            thing.NotPlaying(work)
                ?? (
                    thing.Misses.Count < SceneRun.MostMisses
                        ? null
                        : Refusal.Of("run-misses", "点错的机会已经用完。请答完已有的题目，结束后可以看到问题在哪里。")
                )
        );

    public override Task<Refusal?> Do(SceneRun thing, Request ask, Work work)
    {
        var point = new ScenePoint(ask.Picture, ask.X, ask.Y);
        if (!point.IsOn(thing.Pictures))
            return Task.FromResult<Refusal?>(Refusal.Of("run-point", "请点在图上。"));
        var hit = thing.Spots.Index().Where(each => each.Item.Spot.Kind == HotSpotKind.Fault && each.Item.Spot.Covers(point)).ToList();
        if (hit.Count == 0)
            thing.Misses = [.. thing.Misses, point];
        else if (hit.Find(each => !each.Item.Found) is (var place, { } played))
            thing.Put(place, played with { Found = true });
        return Task.FromResult<Refusal?>(null);
    }
}
