using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Command.Sessions;

internal sealed class FinishResolution(MattersDb db) : ActOn<Resolution, FinishResolution.Request>
{
    internal sealed record Request(long Version, [Asks<Resolution>] string Result) : IAsk;

    public override async Task<Refusal?> Not(Resolution thing, Work work)
    {
        if (!work.Caller.Is(thing.OwnerId))
            return Refusal.OfCaller("resolution-of-other", $"这一项由{thing.Owner}负责，由他报告完成。");
        // The visit may lie in another county than the owner's.
        return await db.Tasks.IgnoreQueryFilters().AnyAsync(t => t.Id == thing.TaskId && t.FeedbackAt == null && t.State != TaskState.Dismissed, work.Cancellation)
            ? Refusal.Of("resolution-unvisited", $"{thing.TaskNumber}还没有反馈，检查结束后再报告完成。")
            : null;
    }

    public override Task<Refusal?> Do(Resolution thing, Request ask, Work work)
    {
        (thing.Result, thing.EndedAt) = (ask.Result.Trim(), work.Now);
        work.Because(thing.Result);
        return Task.FromResult<Refusal?>(null);
    }
}
