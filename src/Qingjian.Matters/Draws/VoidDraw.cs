using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Draws;

/// <summary>作废: the draw stays on the public page, with the reason. Its visits that are still to come are called off; those that were begun go on.</summary>
internal sealed class VoidDraw(MattersDb db) : EntityAction<Draw, ReasonRequest>
{
    public override Task<Refusal?> Guard(Draw entity, UnitOfWork work) =>
        Task.FromResult(entity.PartlyAt is null ? null : Refusal.Of("draw-partly-public", "部分结果已经公开，不能作废；如不再检查，请逐项撤销任务。"));

    public override async Task<Refusal?> Execute(Draw entity, ReasonRequest request, UnitOfWork work)
    {
        (entity.VoidedFor, entity.BlockedSince) = (request.Reason.Trim(), null);
        var coming = await db
            .Tasks.Where(task => task.DrawId == entity.Id && CallOffDrawnTask.BeforeVisitStates.Contains(task.State))
            .ToListAsync(work.Cancellation);
        foreach (var task in coming)
            if (
                await work.RunAction<FieldTask, CallOffDrawnTask, ReasonRequest>(task, new(task.Version, $"{entity.Number}作废：{entity.VoidedFor}")) is { } why
            )
                return why;
        if (coming.Count > 0)
            work.AddHistory($"作废，撤销{coming.Count}项还没有检查的任务");
        return null;
    }
}
