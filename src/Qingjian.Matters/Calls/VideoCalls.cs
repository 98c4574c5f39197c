using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Matters.Tracks;
using Qingjian.Platform.Media;

namespace Qingjian.Matters.Calls;

/// <summary>Finds a call for those who may reach its crew, and saves a change of it with a line in the history of its task.</summary>
internal sealed class VideoCalls(MattersDb db, Outing outing, Desk<FieldTask> desk, MediaRelay relay, LiveSignals live)
{
    public async Task<(FieldTask Task, VideoCall Call, ProblemHttpResult? Problem)> Enter(string taskId, string callId, CancellationToken stop)
    {
        var (task, problem) = await outing.Enter(taskId, "video-call", null, stop);
        var call = problem is null ? await db.Set<VideoCall>().FirstOrDefaultAsync(each => each.Id == callId && each.TaskId == taskId, stop) : null;
        return (task, call!, call is null ? problem ?? Problems.NotFound() : null);
    }

    public Task Keep(FieldTask task, string name, string line, CancellationToken stop) => Keep(task, desk.BeginChange(task, name, line, stop));

    public async Task Keep(FieldTask task, Work work)
    {
        await desk.Commit(task, work);
        live.Raise(CallsModule.Topic);
    }

    public async Task End(FieldTask task, VideoCall call, string why, CancellationToken stop)
    {
        call.End(why, db.Now);
        await Keep(task, "video-end", $"视频连线结束：{why}{(call.AnswererId is null ? "，无人接听" : "")}", stop);
        await Disconnect(call, null, stop);
    }

    /// <param name="personId">Null for everybody.</param>
    public Task Disconnect(VideoCall call, string? personId, CancellationToken stop) =>
        relay.Disconnect([VideoCall.FieldPath(call.Id), VideoCall.DeskPath(call.Id)], personId, stop);
}
