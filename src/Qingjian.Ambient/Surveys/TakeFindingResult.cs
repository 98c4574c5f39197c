using Qingjian.Matters.Contract;

namespace Qingjian.Ambient.Surveys;

/// <summary>Officers are back from the source of a finding.</summary>
internal sealed class TakeFindingResult : EntityAction<OffsiteFinding, ResponseAnswered>
{
    public override Task<Refusal?> Execute(OffsiteFinding entity, ResponseAnswered request, UnitOfWork work)
    {
        entity.State = request.Found ? OffsiteState.Confirmed : OffsiteState.Unfounded;
        work.AddHistory($"现场核查：{entity.State.InChinese()}");
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>Brings what came of a task to the finding that it came from.</summary>
[StoredName("ambient.offsite-finding-answered", Title = "把核查结果带回非现场发现")]
internal sealed class HearFindingResult(AmbientDb db, Workflow<OffsiteFinding> workflow) : IHear<ResponseAnswered>, IHear<ResponseCalledOff>
{
    public async Task Hear(ResponseAnswered fact, CancellationToken ct)
    {
        if (await FindingOf(fact.Origin, ct) is { } finding)
            await workflow.Run<TakeFindingResult, ResponseAnswered>(finding, fact, ct);
    }

    public async Task Hear(ResponseCalledOff fact, CancellationToken ct)
    {
        if (await FindingOf(fact.Origin, ct) is { } finding)
            await workflow.Run<StateChange<OffsiteFinding, ResponseCalledOff>, ResponseCalledOff>(finding, fact, ct);
    }

    private async Task<OffsiteFinding?> FindingOf(string origin, CancellationToken ct)
    {
        if (!origin.StartsWith(OffsiteFinding.Pages, StringComparison.Ordinal))
            return null;
        var id = origin[OffsiteFinding.Pages.Length..];
        return await db.OffsiteFindings.FirstOrDefaultAsync(each => each.Id == id, ct);
    }
}
