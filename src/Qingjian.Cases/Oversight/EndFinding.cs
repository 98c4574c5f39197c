namespace Qingjian.Cases.Oversight;

/// <summary>Ends a finding: 验收销号, or 撤销 if it was no fault. The oversight counts its open findings, so when two end concurrently, one of them is still seen as
/// the last.</summary>
internal sealed class EndFinding(MattersDb db) : EntityAction<OversightFinding, ReasonRequest>
{
    public override Task<Refusal?> Guard(OversightFinding entity, UnitOfWork work) => Task.FromResult(entity.CheckImpartial(work.Caller));

    public override async Task<Refusal?> Execute(OversightFinding entity, ReasonRequest request, UnitOfWork work)
    {
        var round = await db.Set<OversightRound>().SingleAsync(each => each.Id == entity.RoundId, work.Cancellation);
        (entity.ActedAt, round.Unmended) = (work.Now, round.Unmended - 1);
        return round is { State: OversightState.Mending, Unmended: 0 }
            ? await work.RunAction<OversightRound, StateChange<OversightRound, EmptyRequest>, EmptyRequest>(round, new(round.Version))
            : null;
    }
}
