using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Tracks;

/// <summary>Hands out the address of a task's stream, and logs who asked.</summary>
internal static class OpenStream
{
    internal sealed record Answer(string Address);

    public static void Map(RouteGroupBuilder tasks) =>
        tasks.MapPost("/{id}/stream/open", Handle).Requires(Permission.ReadCases).WithSummary("取得任务的视频地址，留下记录");

    private static async Task<Outcome<Answer>> Handle(string id, MattersDb db, CrewAccess outing, Workflow<FieldTask> workflow, CancellationToken ct)
    {
        var (task, problem) = await outing.CheckAccess(id, "open-stream", only: null, ct);
        if (problem is not null)
            return problem;
        // Once the crew is back, the same recorder streams another task, so the address is no longer given out.
        if (!TaskTime.OutStates.Contains(task.State) || await db.Set<TaskStream>().FirstOrDefaultAsync(each => each.TaskId == id, ct) is not { } stream)
            return Refusal.Of("stream-none", "该项任务现在没有现场视频：检查期间由负责派发的人员登记地址。");
        await workflow.Commit(task, workflow.BeginChange(task, "open-stream", "打开现场视频", ct));
        return new Answer(stream.Address);
    }
}
