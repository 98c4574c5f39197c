using Qingjian.Cases.Redress;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.SpotPenalties;

/// <summary>撤销决定 (处罚法 art 75): nothing is owed any more, and what was paid is to be given back.</summary>
[Issues("REVOKE")]
internal sealed class RevokeSpotPenalty(SpotCases cases, RevokeDecision act, MattersDb db, Clocks clocks) : AsOnCase<RevokeDecision.Request>(cases, act)
{
    /// <summary>Finishes a revoked penalty, whoever revoked it: ends its filing clock and its origins.</summary>
    public static async Task<Refusal?> WindUp(MattersDb db, Clocks clocks, SpotPenalty spot, UnitOfWork work)
    {
        await clocks.End(spot.Id, "summary_filing", work.Today, "决定已撤销", work.Cancellation);
        spot.RecordActivity(work.Now, await clocks.FindRunning(spot.Id, work.Cancellation));
        return await CloseSpotPenalty.EndOrigin(db, spot, "已撤销", stands: false, work);
    }

    public override async Task<Refusal?> Execute(SpotPenalty entity, RevokeDecision.Request request, UnitOfWork work) =>
        await base.Execute(entity, request, work) ?? await WindUp(db, clocks, entity, work);
}
