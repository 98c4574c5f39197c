using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Judgement;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Ordinary.Acts;

/// <summary>申请强制执行 (DOC40): after the demand, and once neither review nor suit can be sought any more.</summary>
[Issues("DOC40")]
internal sealed class ApplyToCourt(CaseOffice office, Debts debts, Rulebook book) : ActOnCase<ApplyToCourt.Request>(office)
{
    /// <param name="Court">受理法院.</param>
    /// <param name="Version">Version of the case shown.</param>
    internal sealed record Request(string Court, long Version) : IAsk;

    protected override async Task<bool> Useful(CaseWork work) => (await debts.Owed(work)).Yuan > 0;

    protected override async Task<Refusal?> Not(CaseWork work)
    {
        var file = work.Case;
        if (file.Execution?.DemandedOn is null)
            return Refusal.Of("demand-not-served", "催告书尚未送达，不能申请强制执行（行政强制法第五十四条）。");
        if ((await debts.Owed(work)).Yuan <= 0)
            return Refusal.Of("nothing-owed", "款项已经缴清，无须申请强制执行。");
        if (CourtWindow.OfReviewBody(file))
            return Refusal.Of(
                "review-body-enforces",
                "变更处罚的复议决定由复议机关申请强制执行（行政复议法第七十八条）。请报告复议机关，法院受理后在这里登记。"
            );
        if (CourtWindow.Running(file) is { } contest)
            return Refusal.Of("suit-open", $"{contest.Word}尚未结束，不能申请强制执行（行政强制法第五十三条）。");
        if (file.Execution.Objections is [.., { AnsweredOn: null }])
            return Refusal.Of("objection-open", "当事人收到催告书后提出了陈述申辩，请先复核，再申请强制执行（行政强制法第三十六条）。");
        var clocks = await debts.ClocksOf(file, work.Stop);
        if (clocks.LastOrDefault(clock => clock.Key == "demand") is not { DueOn: { } demandEnd } || work.Today <= demandEnd)
            return Refusal.Of("demand-open", "催告期尚未届满，不能申请强制执行（行政强制法第五十四条）。");
        if (
            CourtWindow.ContestedUntil(file, clocks) is not { } suitEnd
            || work.Today <= suitEnd
            || clocks.Any(clock => clock is { Key: "litigation" or "suit_after_review", DueOn: null, DoneOn: null })
        )
            return Refusal.Of("suit-open", "当事人申请复议、提起诉讼的期限尚未届满，不能申请强制执行（行政强制法第五十三条）。");
        var asked = new DeadlineRequest(CourtWindow.Key, suitEnd)
        {
            Extensions = CourtWindow.DeferredUntil(file, clocks) is { } deferred ? [new(1, RestartFrom: deferred)] : [],
        };
        return book.Deadlines.Compute(asked) is DeadlineAnswer.Known(var window) && work.Today > window.End
            ? Refusal.Of("court-late", $"申请强制执行的期限已于{BeijingTime.InChinese(window.End)}届满（{window.Rule.LimitInChinese}，行政强制法第五十三条）。")
            : null;
    }

    protected override async Task<Refusal?> Do(CaseWork work, Request request)
    {
        var file = work.Case;
        if (CaseGuards.Blank(request.Court, "court", "受理法院") is { } blank)
            return blank;
        var debt = (await debts.Of(file, work.Today, work.Stop))!;
        var names = await PaperNames.Of(work);
        var paper = await work.Issue("DOC40", _ => EnforcementPapers.CourtApplication(file, names, debt, request.Court.Trim(), work.Limits, work.Today));
        file.Execution = file.Execution! with { AppliedToCourtOn = work.Today, CourtPaperId = paper.Id, Court = request.Court.Trim() };
        await work.End("demand", "期满未履行");
        foreach (var key in DeadlineInstance.Remedies)
            await work.End(key, "已届满");
        await work.Start("court_accept", work.Today, paper);
        await debts.Settle(work);
        work.Say($"申请强制执行 {paper.Number}");
        return null;
    }
}
