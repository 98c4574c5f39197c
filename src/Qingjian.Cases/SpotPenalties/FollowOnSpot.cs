using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Redress;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.SpotPenalties;

/// <summary>Applies the ruling of a review body or court to an on-the-spot penalty. A changed penalty is collected and closed again.</summary>
[Issues("AMEND-PAY")]
internal sealed class FollowOnSpot(SpotCases cases, FollowOutcome caseAction, MattersDb db, Clocks clocks) : EntityAction<SpotPenalty, FollowOnSpot.SpotOutcome>
{
    /// <param name="StandIn">The stand-in case, as updated by the end of the review or suit.</param>
    /// <param name="Outcome">What was decided.</param>
    internal sealed record SpotOutcome(Case StandIn, FollowOutcome.RemedyResult Outcome);

    public override async Task<Refusal?> Execute(SpotPenalty entity, SpotOutcome request, UnitOfWork work)
    {
        if (await caseAction.Execute(request.StandIn, request.Outcome, work) is { } why)
            return why;
        await cases.CopyToPenalty(request.StandIn, work.Cancellation);
        if (request.StandIn.State == CaseState.Revoked)
        {
            if (await RevokeSpotPenalty.WindUp(db, clocks, entity, work) is { } refusal)
                return refusal;
            entity.State = SpotState.Revoked;
        }
        else if (request.StandIn.State == CaseState.Decided && entity.State != SpotState.Issued)
            entity.State = SpotState.Filed;
        return null;
    }
}

/// <summary>Finds the penalty that a review or suit was about.</summary>
internal sealed class FollowsOnTheSpot(MattersDb db) : IFollowsOnTheSpot
{
    public async Task<Refusal?> Follow(CaseWork work, FollowOutcome.RemedyResult outcome) =>
        await work.RunAction<SpotPenalty, FollowOnSpot, FollowOnSpot.SpotOutcome>(
            (await db.Set<SpotPenalty>().FindAsync([work.Case.Id], work.Cancellation))!,
            new(work.Case, outcome)
        );
}
