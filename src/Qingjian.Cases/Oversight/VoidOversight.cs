namespace Qingjian.Cases.Oversight;

/// <summary>撤销 before an opinion went out; what was noted falls with it.</summary>
internal sealed class VoidOversight(MattersDb db) : ByInspector<ReasonRequest>
{
    protected override async Task<Refusal?> Change(OversightRound round, ReasonRequest request, UnitOfWork work)
    {
        round.Unmended = 0;
        foreach (var finding in await db.Noted(round).ToListAsync(work.Cancellation))
            if (await work.RunAction<OversightFinding, StateChange<OversightFinding, EmptyRequest>, EmptyRequest>(finding, new(finding.Version)) is { } refused)
                return refused;
        return null;
    }
}
