namespace Qingjian.Cases.Oversight;

/// <summary>验收销号, or 撤销 of what was no fault. The oversight counts what is left: of two that end at once, one is the last.</summary>
internal sealed class EndFinding(MattersDb db) : EntityAction<OversightFinding, ReasonRequest>
{
    public override Task<Refusal?> Guard(OversightFinding entity, UnitOfWork work) => Task.FromResult(entity.Partial(work.Caller));

    public override async Task<Refusal?> Execute(OversightFinding entity, ReasonRequest request, UnitOfWork work)
    {
        var round = await db.Set<OversightRound>().SingleAsync(each => each.Id == entity.RoundId, work.Cancellation);
        (entity.ActedAt, round.Unmended) = (work.Now, round.Unmended - 1);
        return round is { State: OversightState.Mending, Unmended: 0 }
            ? await work.RunAction<OversightRound, StateChange<OversightRound, EmptyRequest>, EmptyRequest>(round, new(round.Version))
            : null;
    }
}
