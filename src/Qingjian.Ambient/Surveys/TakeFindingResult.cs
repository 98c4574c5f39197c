using Qingjian.Matters.Contract;

namespace Qingjian.Ambient.Surveys;

/// <summary>Records the result of the officers' on-site check of a finding.</summary>
internal sealed class TakeFindingResult : EntityAction<OffsiteFinding, ResponseAnswered>
{
    public override Task<Refusal?> Execute(OffsiteFinding entity, ResponseAnswered request, UnitOfWork work)
    {
        entity.State = request.Found ? OffsiteState.Confirmed : OffsiteState.Unfounded;
        work.AddHistory($"现场核查：{entity.State.InChinese()}");
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>Passes the result of a task to the finding from which the task was created.</summary>
[StoredName("ambient.offsite-finding-answered", Title = "把核查结果带回非现场发现")]
internal sealed class HearFindingResult(AmbientDb db, Workflow<OffsiteFinding> workflow) : IHandle<ResponseAnswered>, IHandle<ResponseCalledOff>
{
    public async Task HandleEvent(ResponseAnswered message, CancellationToken ct)
    {
        if (await FindByOrigin(message.Origin, ct) is { } finding)
            await workflow.Run<TakeFindingResult, ResponseAnswered>(finding, message, ct);
    }

    public async Task HandleEvent(ResponseCalledOff message, CancellationToken ct)
    {
        if (await FindByOrigin(message.Origin, ct) is { } finding)
            await workflow.Run<StateChange<OffsiteFinding, ResponseCalledOff>, ResponseCalledOff>(finding, message, ct);
    }

    private async Task<OffsiteFinding?> FindByOrigin(string origin, CancellationToken ct)
    {
        if (!origin.StartsWith(OffsiteFinding.Pages, StringComparison.Ordinal))
            return null;
        var id = origin[OffsiteFinding.Pages.Length..];
        return await db.OffsiteFindings.FirstOrDefaultAsync(each => each.Id == id, ct);
    }
}
