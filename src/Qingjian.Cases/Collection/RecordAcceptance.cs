using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;

namespace Qingjian.Cases.Collection;

/// <summary>登记法院受理 (强制法 arts 56-58): the court's time to rule begins.</summary>
internal sealed class RecordAcceptance(CaseServices services, Debts debts) : CaseAction<RecordAcceptance.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField("受理日期", NotFuture = true, Code = "court-day")] DateOnly On,
        [FormField("案号", MaxLength = 60)] string Number,
        [FormField("法院通知听取意见", Optional = true, Hint = "如法院听取意见，裁定期限按行政强制法第五十八条计算")] bool HearsOpinions = false
    ) : IRequest;

    protected override Task<bool> IsOffered(CaseWork work) => PassesRules(work);

    protected override Rule<CaseWork>[] Rules =>
        [
            new("court-accepted", "尚未登记法院受理", "", it => it.Case.Execution?.CourtAcceptedOn is not null, "已经登记法院受理。"),
            new(
                "court-not-asked",
                "已经申请强制执行",
                "行政强制法第五十五条、第五十六条",
                it =>
                    it.Case.Execution?.AppliedToCourtOn is null
                    && it.Case.Execution?.HasMark(StepEffect.SetRefusalAside) != true
                    && !CourtWindow.IsEnforcedByReviewBody(it.Case),
                "尚未申请强制执行，不能登记受理。"
            ),
        ];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new(
                "court-day",
                "受理日期在申请之后",
                "",
                it => it.Request.On < (it.Case.Execution!.AppliedToCourtOn ?? it.Case.Decision!.On),
                "受理日期不得早于申请日期，不得晚于今天。"
            )
            {
                Field = "on",
            },
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var caseFile = work.Case;
        caseFile.Execution = caseFile.Execution! with { CourtAcceptedOn = request.On, CourtNumber = request.Number.Trim() };
        await work.EndClock("court_accept", "已受理", request.On);
        await work.StartClock("court_ruling", request.On);
        if (
            request.HearsOpinions && await work.Clocks.Extend(caseFile.Id, "court_ruling", "人民法院", "法院听取意见", request.On, work.Cancellation) is { } why
        )
            return why;
        await debts.Settle(work);
        work.AddHistory($"法院受理强制执行申请 {request.Number.Trim()}");
        return null;
    }
}
