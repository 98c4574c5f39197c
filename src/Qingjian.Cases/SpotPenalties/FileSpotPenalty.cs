using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.SpotPenalties;

/// <summary>报机关备案 (处罚法 art 52, 办法30 art 68).</summary>
internal sealed class FileSpotPenalty(Clocks clocks) : SpotPenaltyAction<EmptyRequest>(clocks)
{
    public override Task<Refusal?> Guard(SpotPenalty entity, UnitOfWork work) =>
        Task.FromResult(
            IsDecidingOfficer(entity, work) ? null : Refusal.OfCaller("not-handler", "由作出决定的执法人员报所属机关备案（行政处罚法第五十二条）。")
        );

    protected override async Task<Refusal?> Change(SpotPenalty spot, EmptyRequest request, UnitOfWork work)
    {
        spot.FiledOn = work.Today;
        await Clocks.End(spot.Id, "summary_filing", work.Today, "已备案", work.Cancellation);
        return null;
    }
}
