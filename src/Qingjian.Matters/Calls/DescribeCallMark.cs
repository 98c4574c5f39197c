using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Matters.Tracks;

namespace Qingjian.Matters.Calls;

/// <summary>Says what a clip shows, or that it was marked by mistake. The clip itself is never changed or removed.</summary>
internal static class DescribeCallMark
{
    internal sealed record Request(
        long Version,
        [FormField("证明内容", Optional = true, Code = "call-note")] string Note,
        [FormField("撤回的理由", Optional = true, Hint = "仅在标记有误、不作为证据时填写；清空后恢复。", Code = "call-note")] string? WithdrawnFor = null
    );

    public static void Map(RouteGroupBuilder calls) =>
        calls.MapPut("/marks/{markId}", Handle).Requires(Permission.ReadCases).WithSummary("说明或者撤回视频连线的片段");

    public static bool CanEdit(FieldTask task, CallMark mark, Caller caller) =>
        caller.Is(mark.PersonId) || task.NotOfCrew(caller) is null || CrewAccess.CanWatch(task, caller);

    private static async Task<Refusal?> Handle(
        string id,
        string markId,
        [Validated] Request request,
        MattersDb db,
        CrewAccess outing,
        VideoCalls calls,
        Workflow<FieldTask> workflow,
        CancellationToken ct
    )
    {
        if (
            await outing.Find(id, ct) is not { } task
            || await db.Set<CallMark>().FirstOrDefaultAsync(each => each.Id == markId && each.TaskId == id, ct) is not { } mark
        )
            return Refusal.NotFound;
        if (!CanEdit(task, mark, db.Caller))
            return Refusal.Of("call-of-others", "片段由标记人、承办人或负责派发的人员说明。");
        var (note, withdrawalReason) = (request.Note.Trim(), request.WithdrawnFor?.Trim() is { Length: > 0 } given ? given : null);
        if (mark.Version != request.Version)
            return Refusal.ChangedByOther;
        var verb =
            withdrawalReason is not null ? "撤回"
            : mark.WithdrawnFor is not null ? "恢复"
            : "说明";
        (mark.Note, mark.WithdrawnFor) = (note, withdrawalReason);
        var line = FormattableString.Invariant($"{verb} {BeijingTime.ClockOf(mark.At):M月d日 HH:mm:ss} 的连线片段");
        await calls.SaveChange(task, workflow.BeginChange(task, "video-note", line, ct).WithReason(withdrawalReason ?? note));
        return null;
    }
}
