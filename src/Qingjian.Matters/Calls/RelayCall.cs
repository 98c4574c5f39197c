using Qingjian.Platform.Files.Media;

namespace Qingjian.Matters.Calls;

/// <summary>Picture and sound of a call. Each of its two people sends on his own path, and receives that of the other.</summary>
internal static class RelayCall
{
    public static void Map(RouteGroupBuilder calls)
    {
        calls.MapPost("/{callId}/send", Send).Requires(Permission.ReadCases).WithSummary("在视频连线中发送画面或者声音");
        calls.MapPost("/{callId}/receive", Receive).Requires(Permission.ReadCases).WithSummary("在视频连线中接收对方的画面或者声音");
    }

    private static async Task<Outcome<MediaAnswer>> Send(
        string id,
        string callId,
        MediaOffer offer,
        MattersDb db,
        VideoCalls calls,
        MediaRelay relay,
        CancellationToken ct
    )
    {
        var (task, call, problem) = await calls.LoadCall(id, callId, ct);
        if ((problem ?? (call.CheckParticipant(db.Caller) ?? call.CheckNotEnded())) is { } refused)
            return refused;
        var path = db.Caller.Is(call.PersonId) ? VideoCall.FieldPath(call.Id) : VideoCall.DeskPath(call.Id);
        return await relay.Publish(path, offer, new AuditRecord("task.video-send", "task", id, $"{task.Number} 视频连线开始发送"), ct);
    }

    private static async Task<Outcome<MediaAnswer>> Receive(
        string id,
        string callId,
        MediaOffer offer,
        MattersDb db,
        VideoCalls calls,
        MediaRelay relay,
        CancellationToken ct
    )
    {
        var (task, call, problem) = await calls.LoadCall(id, callId, ct);
        if ((problem ?? (call.CheckParticipant(db.Caller) ?? call.CheckNotEnded())) is { } refused)
            return refused;
        var path = db.Caller.Is(call.PersonId) ? VideoCall.DeskPath(call.Id) : VideoCall.FieldPath(call.Id);
        return await relay.Watch(path, offer, new AuditRecord("task.video-receive", "task", id, $"{task.Number} 视频连线开始接收"), ct);
    }
}
