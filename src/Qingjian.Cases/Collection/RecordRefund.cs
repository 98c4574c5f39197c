using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;

namespace Qingjian.Cases.Collection;

/// <summary>登记退款: records that everything paid but no longer owed has been refunded to the party.</summary>
internal sealed class RecordRefund(CaseServices services, Debts debts) : CaseAction<RecordRefund.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField("退款日期", Hint = "登记的是应退的全部款项，数额见“执行”", NotFuture = true, Code = "refund-day")] DateOnly On,
        [FormField("退库凭证号", MaxLength = 60)] string VoucherNo
    ) : IRequest;

    // A review that is entered late can show that too much late fee was paid.
    protected override bool AfterArchive => true;

    protected override async Task<bool> IsOffered(CaseWork work) =>
        (work.Case.Undone.Count > 0 || work.Case.Execution is not null)
        && (await debts.LoadBook(work.Case, work.Cancellation)).BalanceOn(work.Today).ToRefund > Money.Zero;

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new(
                "nothing-to-refund",
                "有应当退还的款项",
                "",
                async it => (await debts.LoadBook(it.Case, it.Work.Cancellation)).BalanceOn(it.Today).ToRefund == Money.Zero,
                "没有应当退还的款项。"
            ),
            new(
                "refund-day",
                "退款日期在应退之日以后",
                "",
                async it =>
                    await debts.LoadBook(it.Case, it.Work.Cancellation) is var book
                    && book.BalanceOn(it.Request.On).ToRefund < book.BalanceOn(it.Today).ToRefund,
                "退款日期不得早于应退之日，不得晚于今天。"
            )
            {
                Field = "on",
            },
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var amount = (await debts.LoadBook(work.Case, work.Cancellation)).BalanceOn(work.Today).ToRefund;
        var refund = new Refund(request.On, amount, request.VoucherNo.Trim(), work.Caller.Name);
        work.Case.Refunds = [.. work.Case.Refunds, refund];
        await debts.Settle(work);
        work.AddHistory($"退还当事人 {refund.Amount} 元，凭证 {refund.VoucherNo}");
        return null;
    }
}
