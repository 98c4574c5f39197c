namespace Qingjian.Cases.Oversight;

/// <summary>撤销 before an opinion went out; what was noted falls with it.</summary>
internal sealed class VoidOversight(MattersDb db) : ByInspector<Reasoned>
{
    protected override async Task<Refusal?> Change(OversightRound round, Reasoned ask, Work work)
    {
        round.Unmended = 0;
        foreach (var finding in await db.Noted(round).ToListAsync(work.Cancellation))
            if (await work.Along<OversightFinding, Moves<OversightFinding, Plain>, Plain>(finding, new(finding.Version)) is { } refused)
                return refused;
        return null;
    }
}
