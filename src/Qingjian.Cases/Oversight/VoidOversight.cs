namespace Qingjian.Cases.Oversight;

/// <summary>撤销: voids an oversight before its opinion is issued, together with its noted findings.</summary>
internal sealed class VoidOversight(MattersDb db) : InspectorAction<ReasonRequest>
{
    protected override async Task<Refusal?> Change(OversightRound round, ReasonRequest request, UnitOfWork work)
    {
        round.Unmended = 0;
        foreach (var finding in await db.NotedFindings(round).ToListAsync(work.Cancellation))
            if (await work.RunAction<OversightFinding, StateChange<OversightFinding, EmptyRequest>, EmptyRequest>(finding, new(finding.Version)) is { } refused)
                return refused;
        return null;
    }
}
