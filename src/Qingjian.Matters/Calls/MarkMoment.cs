namespace Qingjian.Matters.Calls;

/// <summary>Either side marks the present moment of a call. <see cref="KeepCallClips"/> cuts the clip once its end is recorded.</summary>
internal static class MarkMoment
{
    private static readonly TimeSpan SameMoment = TimeSpan.FromSeconds(5);

    internal sealed record Answer(string Id);

    public static void Map(RouteGroupBuilder calls) =>
        calls.MapPost("/{callId}/marks", Handle).Requires(Permission.ReadCases).WithSummary("标记视频连线的此刻，留存前后的录像");

    private static async Task<Outcome<Answer>> Handle(string id, string callId, MattersDb db, VideoCalls calls, CancellationToken ct)
    {
        var (task, call, problem) = await calls.LoadCall(id, callId, ct);
        if ((problem ?? (call.CheckParticipant(db.Caller) ?? call.CheckNotEnded())) is { } refused)
            return refused;
        // A second tap, or both sides at once.
        var since = db.Now - SameMoment;
        if (await db.Set<CallMark>().FirstOrDefaultAsync(each => each.TaskId == id && each.CallId == callId && each.At > since, ct) is { } same)
            return new Answer(same.Id);
        var mark = new CallMark
        {
            Id = NewId.Make(),
            CallId = callId,
            TaskId = id,
            PersonId = db.Caller.PersonId,
            PersonName = db.Caller.Name,
            At = db.Now,
        };
        db.Add(mark);
        await calls.SaveChange(task, "video-mark", "标记视频连线的画面", ct);
        return new Answer(mark.Id);
    }
}
