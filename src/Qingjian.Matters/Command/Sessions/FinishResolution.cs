using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Command.Sessions;

internal sealed class FinishResolution(MattersDb db) : EntityAction<Resolution, FinishResolution.Request>
{
    internal sealed record Request(long Version, [FormField<Resolution>] string Result) : IRequest;

    public override async Task<Refusal?> Guard(Resolution entity, UnitOfWork work)
    {
        if (!work.Caller.Is(entity.OwnerId))
            return Refusal.OfCaller("resolution-of-other", $"该项由{entity.Owner}负责，应由其报告完成。");
        // The visit may lie in another county than the owner's.
        return await db
            .Tasks.IgnoreQueryFilters()
            .AnyAsync(t => t.Id == entity.TaskId && t.FeedbackAt == null && t.State != TaskState.Dismissed, work.Cancellation)
            ? Refusal.Of("resolution-unvisited", $"{entity.TaskNumber}尚未反馈，检查结束后再报告完成。")
            : null;
    }

    public override Task<Refusal?> Execute(Resolution entity, Request request, UnitOfWork work)
    {
        (entity.Result, entity.EndedAt) = (request.Result.Trim(), work.Now);
        work.WithReason(entity.Result);
        return Task.FromResult<Refusal?>(null);
    }
}
