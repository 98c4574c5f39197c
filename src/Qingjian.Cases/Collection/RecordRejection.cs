using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Collection;

/// <summary>登记不予受理 (强制法 art 56): the time to apply runs again as it did, so that a mended application can follow.</summary>
internal sealed class RecordRejection(CaseOffice office, Debts debts) : ActOnCase<RecordRejection.Request>(office)
{
    internal sealed record Request(
        long Version,
        [Asks("裁定日期", Past = true, Code = "court-day")] DateOnly On,
        [Asks("不予受理的理由", Most = 1000)] string Reason
    ) : IAsk, IReasoned;

    protected override async Task<bool> Useful(CaseWork work) => await Not(work) is null;

    protected override Task<Refusal?> Not(CaseWork work) =>
        Task.FromResult(work.Case.Execution?.CourtAcceptedOn is null ? null : Refusal.Of("court-accepted", "法院已经受理，请登记法院的裁定。"));

    protected override async Task<Refusal?> Do(CaseWork work, Request request)
    {
        var file = work.Case;
        if (request.On < file.Execution!.AppliedToCourtOn)
            return Refusal.OfField("court-day", "on", "裁定日期应在申请之后、今天之前。");
        file.Execution = file.Execution with { AppliedToCourtOn = null, CourtPaperId = null };
        await work.End("court_accept", "不予受理", request.On);
        await debts.Settle(work);
        work.Say("法院不予受理强制执行申请");
        return null;
    }
}
