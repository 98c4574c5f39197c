using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Matters.Tracks;
using Qingjian.Platform.Files.Media;

namespace Qingjian.Matters.Calls;

/// <summary>Ends the calls that nobody hung up: the phone is gone, the officer is no longer out on the task, or the camera was forgotten.</summary>
[Job("结束中断的视频连线")]
internal sealed class WatchCalls(MattersDb db, VideoCalls calls, MediaServer media, TrackLaw law, LiveSignals live) : IRecurringJob
{
    // Long enough to take a film with the phone's own camera, or to walk through a basement.
    private const int SilentMinutes = 5;
    private const int MaxHours = 2;

    public async Task Run(CancellationToken ct)
    {
        var openCalls = await db.Set<VideoCall>().Where(call => call.EndedAt == null).ToListAsync(ct);
        var liveStreams = openCalls.Count == 0 ? [] : await ListLiveStreams(ct);
        foreach (var call in openCalls)
        {
            var task = await db.Tasks.IgnoreQueryFilters().SingleAsync(each => each.Id == call.TaskId, ct);
            var silent = !liveStreams.Contains(VideoCall.FieldPath(call.Id)) && db.Now - call.RungAt > TimeSpan.FromSeconds(20);
            if (await FindReasonToEnd(task, call, silent, ct) is { } why)
                await calls.End(task, call, why, ct);
            else if (silent != call.SilentSince.HasValue)
            {
                call.SilentSince = silent ? db.Now : null;
                await db.Commit(new AuditRecord("task.video-signal", "task", task.Id, $"{task.Number} 视频连线信号{(silent ? "中断" : "恢复")}"), ct);
                live.Raise(CallsModule.Topic);
            }
        }
    }

    private async Task<string?> FindReasonToEnd(FieldTask task, VideoCall call, bool silent, CancellationToken ct) =>
        silent && db.Now - call.SilentSince >= TimeSpan.FromMinutes(SilentMinutes) ? $"信号中断超过{SilentMinutes}分钟"
        : db.Now - call.StartedAt >= TimeSpan.FromHours(MaxHours) ? $"已满{MaxHours}小时"
        : !task.Crew.Exists(member => member.PersonId == call.PersonId) || !(await TaskTime.Load(db, task, law.Rules, ct)).Contains(db.Now) ? "任务已结束或改派"
        : null;

    private async Task<HashSet<string>> ListLiveStreams(CancellationToken ct)
    {
        try
        {
            return [.. (await media.ListStreams(ct)).Where(stream => stream.Ready).Select(stream => stream.Name)];
        }
        catch (MediaServerException)
        {
            return [];
        }
    }
}
