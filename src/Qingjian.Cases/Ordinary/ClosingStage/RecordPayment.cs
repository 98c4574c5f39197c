using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.Prefill;

namespace Qingjian.Cases.Ordinary.ClosingStage;

/// <summary>登记缴款 with the late fee of 处罚法 art 72; also after a closing that left the debt to the court.</summary>
internal sealed class RecordPayment(CaseServices services, Debts debts, IReceipts receipts) : CaseAction<RecordPayment.Request>(services)
{
    /// <param name="On">Beijing day of the payment.</param>
    /// <param name="Principal">The amount paid towards the fine, in yuan.</param>
    /// <param name="LateFee">The amount paid towards the late fee, in yuan.</param>
    /// <param name="Confiscated">The amount paid towards the confiscated gains, in yuan.</param>
    internal sealed record Request(
        [FormField("缴款日期", From = CaseFact.PaymentDay)] DateOnly On,
        [FormField("罚款（元）", From = CaseFact.FineOwed)] Money Principal,
        [FormField("加处罚款（元）", From = CaseFact.LateFeeOwed)] Money LateFee,
        [FormField("票据号")] string ReceiptNo,
        [FormField("缴款方式", Optional = true, Usual = "银行")] string Channel,
        long Version,
        [FormField("没收的违法所得（元）", Optional = true, From = CaseFact.GainsOwed)] Money? Confiscated = null,
        [FormField("缴款凭证", Optional = true, Hint = "银行回单或票据的扫描件，也可事后补传")] string? VoucherFileId = null
    ) : IRequest;

    protected override async Task<bool> IsOffered(CaseWork work) => (await debts.GetAmountOwed(work)).Yuan > 0;

    protected override Rule<CaseWork>[] Rules =>
        [
            new("not-served", "决定书已经送达", "行政处罚法第六十七条", it => it.Case.Decision?.ReceivedOn is null, "决定书尚未送达，不能登记缴款。"),
            new("no-fine", "决定有罚款或没收款", "", it => it.Case.Decision!.Penalty is { Fine: null, Confiscated: null }, "本案没有罚款，无须缴款。"),
        ];

    protected override IEnumerable<RuleHeading> ResultRules => [.. PaymentGuard.Rules, .. PaymentChannels.Rules];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var caseFile = work.Case;
        var payment = new Payment(request.On, request.Principal, request.LateFee, request.ReceiptNo.Trim(), request.Channel.Trim(), work.Caller.Name)
        {
            Confiscated = request.Confiscated ?? Money.Zero,
            VoucherId = request.VoucherFileId,
        };
        if (PaymentGuard.Validate((await debts.LoadAccount(caseFile, work.Cancellation))!, payment, work.Today) is { } why)
            return why;
        if (PaymentChannels.Rules.FindFirstRefusal((caseFile.Execution ?? new([]), payment)) is { } wrongChannel)
            return wrongChannel;
        if (await receipts.Claim(payment.ReceiptNo, caseFile.Id, "receiptNo", work.Cancellation) is { } receiptTaken)
            return receiptTaken;
        if (payment.VoucherId is { } voucher && await work.Files.EnterVoucher(voucher, "voucherFileId", work.Audit, work.Cancellation) is { } noVoucher)
            return noVoucher;
        caseFile.Execution = (caseFile.Execution ?? new([])) with { Payments = [.. caseFile.Execution?.Payments ?? [], payment] };
        if (caseFile.State == CaseState.Served)
            caseFile.State = CaseState.InExecution;
        await debts.Settle(work);
        work.AddHistory($"登记缴款：{PaymentGuard.DescribePayment(payment)}");
        return null;
    }
}
