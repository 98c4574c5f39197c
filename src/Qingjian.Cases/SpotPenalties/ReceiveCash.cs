using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.SpotPenalties;

/// <summary>收到交来的罚款 (处罚法 art 71): somebody else than the two officers confirms that the agency has the cash.</summary>
internal sealed class ReceiveCash(Clocks clocks) : SpotPenaltyAction<ReceiveCash.Request>(clocks)
{
    internal sealed record Request(long Version, [FormField("交到机关的日期", NotFuture = true, Code = "cash-day")] DateOnly On) : IRequest;

    public override Task<bool> IsOffered(SpotPenalty entity, UnitOfWork work) => Task.FromResult(entity.Cash is { HandedInOn: null });

    public override Task<Refusal?> Guard(SpotPenalty entity, UnitOfWork work) =>
        Task.FromResult(
            entity.Cash is not { HandedInOn: null } ? Refusal.Of("no-cash", "没有待交的当场收缴罚款。")
            : IsDecidingOfficer(entity, work) ? Refusal.Of("same-person", "罚款须交至机关，请由收款的其他人员确认（行政处罚法第七十一条）。")
            : null
        );

    protected override async Task<Refusal?> Change(SpotPenalty spot, Request request, UnitOfWork work)
    {
        if (request.On < BeijingTime.DayOf(spot.DecidedAt))
            return Refusal.OfField("cash-day", "on", "日期不得早于收缴日期，不得晚于今天。");
        spot.Cash = spot.Cash! with { HandedInOn = request.On };
        await Clocks.End(spot.Id, "cash_handover", request.On, "已交至机关", work.Cancellation);
        await Clocks.Start(
            new(SummaryModule.StateMachine.Type, spot.Id, spot.Division),
            "cash_bank",
            request.On,
            paperId: null,
            lawOn: null,
            work.Cancellation
        );
        return null;
    }
}
