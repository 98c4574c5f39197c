using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Tracks;

/// <summary>顺路申请: the crew offers to do a further task on the same trip. Whoever dispatches decides, by dispatching or merging it.</summary>
internal static class AskAlong
{
    /// <summary>States in which nobody has been sent for a task.</summary>
    public static readonly TaskState[] UndispatchedStates = [TaskState.Initiated, TaskState.Triaged, TaskState.Returned];

    internal sealed record Request(string Id, string OtherTaskId, DateTimeOffset? WrittenAt = null, DateTimeOffset? SentAt = null) : IPhoneMessage;

    public static void Map(RouteGroupBuilder tasks) =>
        tasks.MapPost("/{id}/ask-along", Handle).Requires(Permission.HandleTasks).WithSummary("申请顺路办理另一项任务");

    private static async Task<Refusal?> Handle(string id, Request request, MattersDb db, CrewAccess outing, CrewLine line, CancellationToken ct)
    {
        var (task, problem) = await outing.CheckAccess(id, "ask-along", OutingSide.Crew, ct);
        if (problem is not null)
            return problem;
        if (await db.Set<CrewMessage>().AnyAsync(message => message.TaskId == id && message.OtherTaskId == request.OtherTaskId, ct))
            return null;
        if (await db.Tasks.EvenWithheld().AsNoTracking().FirstOrDefaultAsync(each => each.Id == request.OtherTaskId, ct) is not { } other)
            return Refusal.NotFound;
        var refusal = UndispatchedStates.Contains(other.State)
            ? await line.StoreMessage(task, request, CrewMessageKind.Along, $"申请顺路办理 {other.Number} {other.Target}", other.Id, ct)
            : Refusal.Of("along-taken", $"{other.Number}现在是“{other.State.InChinese()}”，无需再申请。");
        return refusal;
    }
}
