using Qingjian.Matters.Tracks;
using Qingjian.Platform.Files.Media;

namespace Qingjian.Matters.Calls;

/// <summary>An officer calls the command centre. Nobody else can switch his camera on. If his call on the task is still open, he rings again or returns to
/// it.</summary>
internal static class StartCall
{
    /// <param name="Longitude">Of the phone, if it knows. Only its distance from the plant is kept, until the call ends.</param>
    internal sealed record Request(double? Longitude = null, double? Latitude = null);

    internal sealed record Answer(string Id);

    public static void Map(RouteGroupBuilder calls) => calls.MapPost("/", Handle).Requires(Permission.Inspect).WithSummary("执法人员发起视频连线");

    private static async Task<Outcome<Answer>> Handle(
        string id,
        Request request,
        MattersDb db,
        CrewAccess outing,
        VideoCalls calls,
        MediaServer media,
        Fences fences,
        TrackLaw law,
        CancellationToken ct
    )
    {
        var (task, problem) = await outing.CheckAccess(id, "video-call", OutingSide.Crew, ct);
        if (problem is not null)
            return problem;
        if (!(await TaskTime.Load(db, task, law.Rules, ct)).Contains(db.Now))
            return Refusal.Of("outing-over", $"任务现在是“{task.State.InChinese()}”，不在外出期间，不能视频连线。请电话联系。");
        if (await media.CheckAvailable(ct) is { } unavailableReason)
            return Refusal.Of("media-missing", unavailableReason);
        var me = db.Caller.PersonId;
        var call = await db.Set<VideoCall>().FirstOrDefaultAsync(each => each.TaskId == id && each.PersonId == me && each.EndedAt == null, ct);
        var historyText =
            call is null ? "发起视频连线"
            : call.AnswererId is null ? "再次呼叫视频连线"
            : "回到视频连线";
        if (call is null)
            db.Add(
                call = new VideoCall
                {
                    Id = NewId.Make(),
                    TaskId = id,
                    PersonId = me,
                    PersonName = db.Caller.Name,
                    StartedAt = db.Now,
                }
            );
        (call.RungAt, call.SilentSince) = (db.Now, null);
        call.BeyondFence =
            request is { Longitude: >= -180 and <= 180 and { } east, Latitude: >= -90 and <= 90 and { } north }
            && (await fences.LoadFences([task], ct)).TryGetValue(id, out var fence)
                ? (int)Math.Max(0, new Coordinates(east, north).MetresTo(new(fence.Longitude, fence.Latitude)) - fence.Metres)
                : null;
        await calls.SaveChange(task, "video-call", historyText, ct);
        return new Answer(call.Id);
    }
}
