namespace Qingjian.Matters.Calls;

/// <summary>Either side hangs up. Hanging up a call that has ended changes nothing.</summary>
internal static class EndCall
{
    public static void Map(RouteGroupBuilder calls) => calls.MapPost("/{callId}/end", Handle).Requires(Permission.ReadCases).WithSummary("挂断视频连线");

    private static async Task<Refusal?> Handle(string id, string callId, MattersDb db, VideoCalls calls, CancellationToken ct)
    {
        var (task, call, problem) = await calls.LoadCall(id, callId, ct);
        if ((problem ?? call.CheckParticipant(db.Caller)) is { } refused)
            return refused;
        if (call.EndedAt is null)
            await calls.End(task, call, $"{db.Caller.Name}挂断", ct);
        return null;
    }
}
