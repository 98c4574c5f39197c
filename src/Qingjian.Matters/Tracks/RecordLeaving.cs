namespace Qingjian.Matters.Tracks;

/// <summary>离开现场 by a touch: a browser gives no place from a pocket, so the track alone may never see it.</summary>
internal static class RecordLeaving
{
    internal sealed record Request(string Id, DateTimeOffset? WrittenAt = null, DateTimeOffset? SentAt = null) : IWritten;

    public static void Map(RouteGroupBuilder tasks) => tasks.MapPost("/{id}/leaving", Handle).Requires(Permission.HandleTasks).WithSummary("登记离开现场");

    private static async Task<Refusal?> Handle(string id, Request request, Outing outing, CrewLine line, CancellationToken ct)
    {
        var (task, problem) = await outing.Enter(id, "leaving", OutingSide.Crew, ct);
        if (problem is not null)
            return problem;
        return await line.Keep(task, request, CrewMessageKind.Leaving, "离开现场", null, ct);
    }
}
