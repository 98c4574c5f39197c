using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.NoticeStage;
using Qingjian.Judgement.Deadlines;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Ordinary.Serving;

/// <summary>Steps taken too early: before a paper was served, or before a period that runs from its service ended. The actions refuse such steps, so they come
/// about only when the day of service is corrected.</summary>
internal static class EarlySteps
{
    /// <summary>Describes each premature step in one sentence.</summary>
    public static List<string> ListWarnings(Case caseFile, IReadOnlyList<Paper> papers, IReadOnlyList<DeadlineInstance> clocks, Rulebook book) =>
        [.. ListHearingWarnings(caseFile, papers, clocks, book), .. ListExecutionWarnings(caseFile, papers, clocks, book)];

    private static IEnumerable<string> ListHearingWarnings(Case caseFile, IReadOnlyList<Paper> papers, IReadOnlyList<DeadlineInstance> clocks, Rulebook book)
    {
        if (caseFile.FirstDecision() is { } decision)
        {
            var window = clocks.LastOrDefault(clock => clock.Key == "statement" && clock.PaperId == caseFile.Notice?.PaperId);
            if (caseFile.Notice?.ReceivedOn > decision.On)
                yield return $"{decision.Number}在事先告知书送达以前作出（行政处罚法第六十二条）";
            else if (window is not null && HearingRules.WaitingRules.FindFirstBroken(new(caseFile, window, decision.On))?.Code == "window-open")
                yield return $"陈述申辩期限至{window.Shown}，当事人未放弃，{decision.Number}在届满前作出（生态环境行政处罚办法第四十四条）";
            if (papers.Any(paper => paper.Code == PaperCode.ResultNotice && paper.IssuedAt <= decision.At && paper.Service?.ReceivedOn > decision.On))
                yield return $"{decision.Number}在监测结果告知当事人以前作出";
        }
        if (caseFile.Hearing is { } hearing && papers.FirstOrDefault(paper => paper.Id == hearing.NoticePaperId)?.Service is { } noticeService)
            if (NoticeHearing.CheckNoticePeriod(hearing.At, noticeService.ReceivedOn, book, "") is { Code: "hearing-too-soon" } soon)
                yield return soon.Message.TrimEnd('。');
        foreach (var order in caseFile.Orders().Where(each => each.ReinspectedOn < each.ServedOn))
            yield return $"{BeijingTime.InChinese(order.ReinspectedOn!.Value)}的复查早于责令改正决定书的送达（按日连续处罚办法第十条）";
    }

    private static IEnumerable<string> ListExecutionWarnings(Case caseFile, IReadOnlyList<Paper> papers, IReadOnlyList<DeadlineInstance> clocks, Rulebook book)
    {
        foreach (
            var restriction in papers.Where(paper =>
                paper.Code is PaperCode.ProductionLimit or PaperCode.ProductionStop && paper.Service?.ReceivedOn < caseFile.FirstDecision()?.ReceivedOn
            )
        )
            yield return $"《{restriction.Title}》先于处罚决定书送达（行政处罚法第六十一条）";
        if (caseFile.Execution is not { } execution)
            yield break;
        if (Debts.FindPayClock(caseFile, clocks) is { } pay && papers.Any(paper => paper.Id == execution.DemandPaperId && paper.PrintedOn <= pay.DueOn))
            yield return $"缴款期限至{pay.Shown}，催告书在届满前作出（行政强制法第五十四条）";
        if (execution.AppliedToCourtOn is not { } applied)
            yield break;
        if (clocks.LastOrDefault(clock => clock.Key == "demand") is { } demand && applied <= demand.DueOn)
            yield return $"催告期至{demand.Shown}，强制执行在届满前申请（行政强制法第五十四条）";
        if (execution.Contests.Any(contest => contest.From > applied) || CourtWindow.ContestedUntil(caseFile, clocks) is not { } contested)
            yield break;
        if (applied <= contested)
            yield return $"复议、起诉的期限至{BeijingTime.InChinese(contested)}，强制执行在届满前申请（行政强制法第五十三条）";
        else if (
            CourtWindow.DeferredUntil(caseFile, clocks) is null
            && book.Deadlines.Compute(new DeadlineRequest(CourtWindow.Key, contested)) is DeadlineAnswer.Known(var limit)
            && applied > limit.End
        )
            yield return $"申请强制执行的期限至{BeijingTime.InChinese(limit.End)}，申请在届满后提出（行政强制法第五十三条）";
    }
}
