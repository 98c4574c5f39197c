using Qingjian.Matters.Contract;

namespace Qingjian.Ambient.Tracing;

/// <summary>Officers are back from a suspect. What they saw is read from the clue, which knows who may read it.</summary>
internal sealed class TakeTraceResult : EntityAction<SourceTrace, ResponseAnswered>
{
    public override Task<Refusal?> Execute(SourceTrace entity, ResponseAnswered request, UnitOfWork work)
    {
        entity.AnsweredAt = work.Now;
        work.AddHistory(request.Found ? "现场核查：查实" : "现场核查：未发现违法行为");
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>Nobody goes after all. It does not become open again, because its report has been acted on.</summary>
internal sealed class TakeTraceBack : EntityAction<SourceTrace, ResponseCalledOff>
{
    public override Task<Refusal?> Execute(SourceTrace entity, ResponseCalledOff request, UnitOfWork work)
    {
        entity.AnsweredAt = work.Now;
        work.WithReason("可以重新发起任务，或者办结。");
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>Brings what came of a task to the tracing that it came from, unless that is closed.</summary>
[StoredName("ambient.tracing-answered", Title = "把核查结果带回溯源")]
internal sealed class HearTraceResult(AmbientDb db, Workflow<SourceTrace> workflow) : IHandle<ResponseAnswered>, IHandle<ResponseCalledOff>
{
    public async Task HandleEvent(ResponseAnswered message, CancellationToken ct)
    {
        if (await TraceOf(message.Origin, ct) is { } trace)
            await workflow.Run<TakeTraceResult, ResponseAnswered>(trace, message, ct);
    }

    public async Task HandleEvent(ResponseCalledOff message, CancellationToken ct)
    {
        if (await TraceOf(message.Origin, ct) is { } trace)
            await workflow.Run<TakeTraceBack, ResponseCalledOff>(trace, message, ct);
    }

    private async Task<SourceTrace?> TraceOf(string origin, CancellationToken ct)
    {
        if (!origin.StartsWith(SourceTrace.Pages, StringComparison.Ordinal))
            return null;
        var id = origin[SourceTrace.Pages.Length..].Split('?')[0];
        return await db.Traces.FirstOrDefaultAsync(each => each.Id == id, ct);
    }
}
