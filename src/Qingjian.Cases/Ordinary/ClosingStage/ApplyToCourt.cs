using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.Measured;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Prefill;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Ordinary.ClosingStage;

/// <summary>申请强制执行 (DOC40): after the demand, and once neither review nor suit can be sought any more.</summary>
[Issues(PaperCode.CourtApplication)]
internal sealed class ApplyToCourt(CaseServices services, Debts debts, EnforcementTimes times) : CaseAction<ApplyToCourt.Request>(services)
{
    internal sealed record Request([FormField("受理法院", Picker = Picker.Court, From = CaseFact.Court)] string Court, long Version) : IRequest;

    protected override Rule<CaseWork>[] Rules =>
        [
            ResultChanges.NotHeld,
            CaseRules.PastBasisEntered,
            new(
                "demand-not-served",
                "催告书已经送达",
                "行政强制法第五十四条",
                it => it.Case.Execution?.DemandedOn is null,
                "催告书尚未送达，不能申请强制执行。"
            ),
            new("nothing-owed", "尚有款项未缴清", "", async it => (await debts.GetAmountOwed(it)).Yuan <= 0, "款项已经缴清，无须申请强制执行。")
            {
                Hides = true,
            },
            new(
                "review-body-enforces",
                "处罚未被复议机关变更",
                "行政复议法第七十八条",
                it => CourtWindow.IsEnforcedByReviewBody(it.Case),
                "变更处罚的复议决定由复议机关申请强制执行。请报告复议机关，法院受理后在此处登记。"
            ),
            new("suit-open", "没有正在进行的复议、诉讼", "行政强制法第五十三条", it =>
                CourtWindow.FindRunningContest(it.Case) is { } contest ? $"{contest.Word}尚未结束，不能申请强制执行。" : null
            ),
            EnforcementTimes.NotStayed,
            EnforcementTimes.ObjectionAnswered,
            times.ObjectionFollowed,
            new("demand-open", "催告期已经届满", "行政强制法第五十四条", async it => !await times.IsDemandOver(it), "催告期尚未届满，不能申请强制执行。"),
            new(
                "suit-open",
                "申请复议、提起诉讼的期限已经届满",
                "行政强制法第五十三条",
                times.MayStillContest,
                "当事人申请复议、提起诉讼的期限尚未届满，不能申请强制执行。"
            ),
            new("court-late", "在申请强制执行的期限以内", "行政强制法第五十三条", times.CheckCourtDeadline),
        ];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new(
                "wrong-recipient",
                "向人民法院申请",
                "行政强制法第五十三条",
                it => !Authorities.IsCourt(it.Request.Court),
                "强制执行只能向人民法院申请。请填写法院的全称。"
            )
            {
                Field = "court",
            },
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var caseFile = work.Case;
        var debt = (await debts.LoadDebt(caseFile, work.Today, work.Cancellation))!;
        var names = await PaperNames.Of(work);
        var paper = await work.Issue(PaperCode.CourtApplication, _ =>
            EnforcementPapers.BuildCourtApplication(caseFile, names, debt, request.Court.Trim(), work.Limits, work.Today)
        );
        caseFile.Execution = caseFile.Execution! with { AppliedToCourtOn = work.Today, CourtPaperId = paper.Id, Court = request.Court.Trim() };
        await work.EndClock("demand", "期满未履行");
        await work.EndClock(EnforcementTimes.ReconsiderationKey, "已重新申请");
        foreach (var key in DeadlineInstance.Remedies)
            await work.EndClock(key, "已届满");
        await work.StartClock("court_accept", work.Today, paper);
        await debts.Settle(work);
        work.AddHistory($"申请强制执行 {paper.Number}");
        return null;
    }
}
