namespace Qingjian.Insight.DataRequests;

/// <summary>催报: urges all areas that have not answered.</summary>
internal sealed class UrgeCanvass(InsightDb db) : EntityAction<Canvass, EmptyRequest>
{
    public override async Task<Refusal?> Guard(Canvass entity, UnitOfWork work) =>
        await QueryWaiting(entity).AnyAsync(work.Cancellation) ? null : Refusal.Of("canvass-answered", "各地均已填报，可以截止并汇总。");

    public override async Task<Refusal?> Execute(Canvass entity, EmptyRequest request, UnitOfWork work)
    {
        var late = await QueryWaiting(entity).OrderBy(reply => reply.Division).ToListAsync(work.Cancellation);
        foreach (var reply in late)
            if (await work.RunAction<CanvassReply, UrgeReply, EmptyRequest>(reply, request) is { } why)
                return why;
        work.AddHistory($"催报{string.Join('、', late.Select(reply => reply.Area))}");
        return null;
    }

    private IQueryable<CanvassReply> QueryWaiting(Canvass canvass) =>
        db.Set<CanvassReply>().Where(reply => reply.CanvassId == canvass.Id && reply.State == CanvassReplyState.Waiting);
}

/// <summary>Puts the reply into its area's 督办 box, and notifies the subscribers there.</summary>
internal sealed class UrgeReply : EntityAction<CanvassReply, EmptyRequest>
{
    public override Task<Refusal?> Execute(CanvassReply entity, EmptyRequest request, UnitOfWork work)
    {
        entity.UrgedAt = work.Now;
        work.Publish(entity.CreateNotice(CanvassStateMachine.UrgedMessage));
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>Urges each reply once when it has become late.</summary>
[Job("催报逾期的调度表")]
internal sealed class UrgeLateReplies(InsightDb db, Workflow<CanvassReply> workflow) : IRecurringJob
{
    public static readonly TimeSpan Every = TimeSpan.FromMinutes(10);

    public async Task Run(CancellationToken ct)
    {
        var now = db.Now;
        var late = await db.Set<CanvassReply>()
            .Where(reply => reply.State == CanvassReplyState.Waiting && reply.DueAt < now && (reply.UrgedAt == null || reply.UrgedAt <= reply.DueAt))
            .Select(reply => reply.Id)
            .ToListAsync(ct);
        await workflow.RunOnEach<UrgeReply, EmptyRequest>(late, reply => reply.UrgedAt > reply.DueAt ? null : new(reply.Version), ct);
    }
}
