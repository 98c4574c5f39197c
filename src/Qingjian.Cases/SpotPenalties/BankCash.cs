using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.SpotPenalties;

/// <summary>罚款缴付银行 (处罚法 art 71).</summary>
internal sealed class BankCash(Clocks clocks) : SpotPenaltyAction<BankCash.Request>(clocks)
{
    internal sealed record Request(
        long Version,
        [FormField("缴付日期", NotFuture = true, Code = "cash-day")] DateOnly On,
        [FormField("银行凭证号", MaxLength = 60)] string VoucherNo
    ) : IRequest;

    public override async Task<bool> IsOffered(SpotPenalty entity, UnitOfWork work) => await Guard(entity, work) is null;

    public override Task<Refusal?> Guard(SpotPenalty entity, UnitOfWork work) =>
        Task.FromResult(
            entity.Cash is { HandedInOn: not null, BankedOn: null }
                ? null
                : Refusal.Of("no-cash", "机关未收到待缴付的罚款，请先登记交款（行政处罚法第七十一条）。")
        );

    protected override async Task<Refusal?> Change(SpotPenalty spot, Request request, UnitOfWork work)
    {
        if (request.On < spot.Cash!.HandedInOn)
            return Refusal.OfField("cash-day", "on", "日期不得早于交至机关之日，不得晚于今天。");
        spot.Cash = spot.Cash with { BankedOn = request.On };
        await Clocks.End(spot.Id, "cash_bank", request.On, "已缴付银行", work.Cancellation);
        work.AddHistory($"罚款缴付银行，凭证 {request.VoucherNo.Trim()}");
        return null;
    }
}
