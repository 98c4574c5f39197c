using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;

namespace Qingjian.Cases.Collection;

/// <summary>登记不予受理 (强制法 art 56): the original period for applying resumes, so that a corrected application can follow.</summary>
internal sealed class RecordRejection(CaseServices services, Debts debts) : CaseAction<RecordRejection.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField("裁定日期", NotFuture = true, Code = "court-day")] DateOnly On,
        [FormField("不予受理的理由", MaxLength = 1000)] string Reason,
        [FormField("收到裁定的日期", Optional = true, NotFuture = true, Hint = "不填默认为裁定日期。申请复议的期限自该日起算")] DateOnly? ReceivedOn = null
    ) : IRequest, IHasReason;

    protected override Task<bool> IsOffered(CaseWork work) => PassesRules(work);

    protected override Rule<CaseWork>[] Rules =>
        [new("court-accepted", "法院尚未受理", "", it => it.Case.Execution?.CourtAcceptedOn is not null, "法院已经受理，请登记法院的裁定。")];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new("court-day", "裁定日期在申请之后", "", it => it.Request.On < it.Case.Execution!.AppliedToCourtOn, "裁定日期不得早于申请日期，不得晚于今天。")
            {
                Field = "on",
            },
            new("court-day", "收到裁定的日期不早于裁定日期", "", it => it.Request.ReceivedOn < it.Request.On, "收到裁定的日期不得早于裁定日期。")
            {
                Field = "receivedOn",
            },
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var caseFile = work.Case;
        caseFile.Execution = caseFile.Execution! with { AppliedToCourtOn = null, CourtPaperId = null };
        await work.EndClock("court_accept", "不予受理", request.On);
        await work.StartClock(EnforcementTimes.ReconsiderationKey, request.ReceivedOn ?? request.On);
        await debts.Settle(work);
        work.AddHistory("法院不予受理强制执行申请");
        return null;
    }
}
