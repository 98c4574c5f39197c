using Qingjian.Cases.Ordinary.Accounts;

namespace Qingjian.Cases.Ordinary.Acts;

/// <summary>登记缴款 with the late fee of 处罚法 art 72; also after a closing that left the debt to the court.</summary>
internal sealed class RecordPayment(CaseOffice office, Debts debts) : ActOnCase<RecordPayment.Request>(office)
{
    /// <param name="On">Beijing day of the payment.</param>
    /// <param name="Principal">Of the fine, in yuan.</param>
    /// <param name="LateFee">Of the late fee, in yuan.</param>
    /// <param name="ReceiptNo">票据号.</param>
    /// <param name="Channel">缴款方式.</param>
    /// <param name="Version">Version of the case shown.</param>
    /// <param name="Confiscated">Of the confiscated gains, in yuan.</param>
    internal sealed record Request(DateOnly On, decimal Principal, decimal LateFee, string ReceiptNo, string Channel, long Version, decimal? Confiscated = null)
        : IAsk;

    protected override async Task<bool> Useful(CaseWork work) => (await debts.Owed(work)).Yuan > 0;

    protected override Task<Refusal?> Not(CaseWork work) =>
        Task.FromResult(
            work.Case.Decision?.ReceivedOn is null ? Refusal.Of("not-served", "决定书尚未送达，不能登记缴款（行政处罚法第六十七条）。")
            : work.Case.Decision.Penalty is { Fine: null, Confiscated: null } ? Refusal.Of("no-fine", "本案没有罚款，无须缴款。")
            : null
        );

    protected override async Task<Refusal?> Do(CaseWork work, Request request)
    {
        var file = work.Case;
        var payment = new Payment(request.On, new(request.Principal), new(request.LateFee), request.ReceiptNo.Trim(), request.Channel.Trim(), work.Caller.Name)
        {
            Confiscated = new(request.Confiscated ?? 0),
        };
        if (PaymentGuard.Fault((await debts.Account(file, work.Stop))!, payment, work.Today) is { } why)
            return why;
        file.Execution = (file.Execution ?? new([])) with { Payments = [.. file.Execution?.Payments ?? [], payment] };
        if (file.State == CaseState.Served)
            file.State = CaseState.InExecution;
        await debts.Settle(work);
        work.Say($"登记缴款：{PaymentGuard.Said(payment)}");
        return null;
    }
}
