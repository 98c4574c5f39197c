using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Calls;

/// <summary>One person at the command centre answers the call. Another can take over from him, and the officer sees who is listening.</summary>
internal static class AnswerCall
{
    /// <param name="TakeOver">The caller knows that somebody else has answered.</param>
    internal sealed record Request(bool TakeOver = false);

    public static void Map(RouteGroupBuilder calls) => calls.MapPost("/{callId}/answer", Handle).Requires(Permission.ReadCases).WithSummary("接听视频连线");

    private static async Task<Refusal?> Handle(string id, string callId, Request request, MattersDb db, VideoCalls calls, CancellationToken ct)
    {
        var (task, call, problem) = await calls.LoadCall(id, callId, ct);
        if ((problem ?? call.CheckNotEnded()) is { } refused)
            return refused;
        if (task.NotOfCrew(db.Caller) is null || db.Caller.Is(call.PersonId))
            return Refusal.Of("call-own", "连线由当班的值班人员、负责派发的人员或局领导接听。");
        var fromOther = call.AnswererId is not null && !db.Caller.Is(call.AnswererId);
        if (fromOther && !request.TakeOver)
            return Refusal.Of("call-answered", $"{call.AnswererName}已经接听。如需改由您接听，请点击“接替”。");
        var historyText = fromOther ? $"接替{call.AnswererName}接听视频连线" : $"接听{call.PersonName}的视频连线";
        var formerAnswererId = call.AnswererId;
        (call.AnswererId, call.AnswererName) = (db.Caller.PersonId, db.Caller.Name);
        await calls.SaveChange(task, "video-answer", historyText, ct);
        if (fromOther)
            await calls.Disconnect(call, formerAnswererId, ct);
        return null;
    }
}
