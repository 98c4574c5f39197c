using Qingjian.Cases.Collection.Ledger;
using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.ClosingStage;
using Qingjian.Cases.Ordinary.Prefill;

namespace Qingjian.Cases.SpotPenalties;

/// <summary>登记缴款 of a fine on the spot that went to the bank (处罚法 arts 53, 67).</summary>
internal sealed class PaySpotPenalty(SpotCases cases, RecordPayment act) : AsOnCase<PaySpotPenalty.Request, RecordPayment.Request>(cases, act)
{
    internal sealed record Request(
        long Version,
        [FormField("缴款日期", From = CaseFact.PaymentDay)] DateOnly On,
        [FormField("罚款（元）", From = CaseFact.FineOwed)] Money Principal,
        [FormField("票据号", MaxLength = 60)] string ReceiptNo,
        [FormField("加处罚款（元）", Optional = true)] Money? LateFee = null,
        [FormField("缴款方式", Optional = true, Hint = "不填默认为银行")] string? Channel = null,
        [FormField("缴款凭证", Optional = true, Hint = "银行回单或票据的扫描件，也可事后补传")] string? VoucherFileId = null
    ) : IRequest;

    public override async Task<Refusal?> Guard(SpotPenalty entity, UnitOfWork work) =>
        entity.Unsettled ? await base.Guard(entity, work) : Refusal.Of("nothing-owed", "没有未缴的罚款。");

    protected override RecordPayment.Request ToCaseRequest(Request request) =>
        new(request.On, request.Principal, request.LateFee ?? Money.Zero, request.ReceiptNo, request.Channel ?? "银行", request.Version)
        {
            VoucherFileId = request.VoucherFileId,
        };
}

/// <summary>Lets on-the-spot penalties receive payments from a list of payments.</summary>
internal sealed class PayableSpotPenalties(MattersDb db, SpotCases cases, Debts debts, Workflow<SpotPenalty> workflow) : IPayable
{
    public bool OnTheSpot => true;

    public async Task<FineBook> LoadBook(string id, CancellationToken ct) =>
        await cases.Find(id, ct) is { } caseFile ? await debts.LoadBook(caseFile, ct) : new([], []);

    public async Task<Refusal?> Pay(string id, Payment payment, CancellationToken ct)
    {
        var spot = await db.Set<SpotPenalty>().SingleAsync(each => each.Id == id, ct);
        return await workflow.Run<PaySpotPenalty, PaySpotPenalty.Request>(
            spot,
            new(spot.Version, payment.On, payment.Principal, payment.ReceiptNo, payment.LateFee, payment.Channel),
            ct
        );
    }
}
