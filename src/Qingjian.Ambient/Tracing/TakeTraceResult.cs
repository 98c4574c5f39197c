using Qingjian.Matters.Contract;

namespace Qingjian.Ambient.Tracing;

/// <summary>Records that officers have checked a suspect. Their findings are read from the clue, which controls who may see them.</summary>
internal sealed class TakeTraceResult : EntityAction<SourceTrace, ResponseAnswered>
{
    public override Task<Refusal?> Execute(SourceTrace entity, ResponseAnswered request, UnitOfWork work)
    {
        entity.AnsweredAt = work.Now;
        work.AddHistory(request.Found ? "现场核查：查实" : "现场核查：未发现违法行为");
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>Records that the task was called off. The tracing does not reopen, because its report has been acted on.</summary>
internal sealed class TakeTraceBack : EntityAction<SourceTrace, ResponseCalledOff>
{
    public override Task<Refusal?> Execute(SourceTrace entity, ResponseCalledOff request, UnitOfWork work)
    {
        entity.AnsweredAt = work.Now;
        work.WithReason("可以重新发起任务，或办结。");
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>Passes the result of a task to the tracing from which it was created, unless the tracing is closed.</summary>
[StoredName("ambient.tracing-answered", Title = "把核查结果带回溯源")]
internal sealed class HearTraceResult(AmbientDb db, Workflow<SourceTrace> workflow) : IHandle<ResponseAnswered>, IHandle<ResponseCalledOff>
{
    public async Task HandleEvent(ResponseAnswered message, CancellationToken ct)
    {
        if (await FindByOrigin(message.Origin, ct) is { } trace)
            await workflow.Run<TakeTraceResult, ResponseAnswered>(trace, message, ct);
    }

    public async Task HandleEvent(ResponseCalledOff message, CancellationToken ct)
    {
        if (await FindByOrigin(message.Origin, ct) is { } trace)
            await workflow.Run<TakeTraceBack, ResponseCalledOff>(trace, message, ct);
    }

    private async Task<SourceTrace?> FindByOrigin(string origin, CancellationToken ct)
    {
        if (!origin.StartsWith(SourceTrace.Pages, StringComparison.Ordinal))
            return null;
        var id = origin[SourceTrace.Pages.Length..].Split('?')[0];
        return await db.Traces.FirstOrDefaultAsync(each => each.Id == id, ct);
    }
}
