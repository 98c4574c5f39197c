using Qingjian.Staff.Practice.Scenes;

namespace Qingjian.Staff.Practice.Runs;

/// <summary>A click on the picture. Only the server knows where the faults are.</summary>
internal sealed class PointAtFault : EntityAction<SceneRun, PointAtFault.Request>
{
    internal sealed record Request(long Version, string Picture, double X, double Y) : IRequest;

    public override Task<Refusal?> Guard(SceneRun entity, UnitOfWork work) =>
        Task.FromResult(
            entity.CheckMayPlay(work)
                ?? (
                    entity.Misses.Count < SceneRun.MaxMisses ? null : Refusal.Of("run-misses", "点选错误次数已达上限。请答完已有的题目，结束后可查看问题位置。")
                )
        );

    public override Task<Refusal?> Execute(SceneRun entity, Request request, UnitOfWork work)
    {
        var point = new ScenePoint(request.Picture, request.X, request.Y);
        if (!point.IsOn(entity.Pictures))
            return Task.FromResult<Refusal?>(Refusal.Of("run-point", "请点在图上。"));
        var hit = entity.Spots.Index().Where(each => each.Item.Spot.Kind == HotSpotKind.Fault && each.Item.Spot.Covers(point)).ToList();
        if (hit.Count == 0)
            entity.Misses = [.. entity.Misses, point];
        else if (hit.Find(each => !each.Item.Found) is (var place, { } played))
            entity.ReplaceSpot(place, played with { Found = true });
        return Task.FromResult<Refusal?>(null);
    }
}
