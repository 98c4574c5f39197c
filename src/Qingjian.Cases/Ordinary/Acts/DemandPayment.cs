using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Serving;

namespace Qingjian.Cases.Ordinary.Acts;

/// <summary>催告 (DOC39): once the time to pay is over and something is still owed.</summary>
[Issues("DOC39")]
internal sealed class DemandPayment(CaseOffice office, Debts debts) : ActOnCase<Plain>(office)
{
    protected override async Task<bool> Useful(CaseWork work) => !await Stands(work) && (await debts.Owed(work)).Yuan > 0;

    protected override async Task<Refusal?> Not(CaseWork work)
    {
        var file = work.Case;
        if (await Stands(work))
            return Refusal.Of("case-state", "本案已经催告（生态环境行政处罚办法第七十二条）。催告书尚未送达而需要重作的，请先作废。");
        if (await debts.Of(file, work.Today, work.Stop) is not { } debt || debt.Total.Yuan <= 0)
            return Refusal.Of("nothing-owed", "罚款已缴清，无须催告。");
        if (CourtWindow.Running(file) is { Stayed: true } contest)
            return Refusal.Of("execution-stayed", $"{contest.Word}期间已经停止执行，不能催告（行政复议法第四十二条、行政诉讼法第五十六条）。");
        if (file.Execution?.Deferral is { AnsweredOn: null })
            return Refusal.Of("deferral-open", "当事人申请了延期（分期）缴纳，请先答复再催告（生态环境行政处罚办法第七十四条）。");
        var due = CourtWindow.DeferredUntil(file, await debts.ClocksOf(file, work.Stop)) ?? debt.DueOn;
        return work.Today > due
            ? null
            : Refusal.Of(
                "not-due",
                $"缴款期限{(due is { } day ? $"至{BeijingTime.InChinese(day)}" : "尚未确定")}，期满未缴的才能催告（行政处罚法第七十二条）。"
            );
    }

    protected override async Task<Refusal?> Do(CaseWork work, Plain request)
    {
        var file = work.Case;
        var debt = (await debts.Of(file, work.Today, work.Stop))!;
        if (await work.VoidUnserved("已重新催告", "DOC39") is { } unvoided)
            return unvoided;
        var names = await PaperNames.Of(work);
        var paper = await work.Issue("DOC39", _ => EnforcementPapers.Demand(file, names, debt, work.Limits, work.Today));
        file.Execution = (file.Execution ?? new Execution([])) with { DemandPaperId = paper.Id };
        work.Say($"制作催告书 {paper.Number}：罚款 {debt.Principal} 元，加处罚款 {debt.LateFee} 元");
        return null;
    }

    private static async Task<bool> Stands(CaseWork work) =>
        work.Case is { State: CaseState.Demanded, Execution.DemandPaperId: { } id }
        && await work.Db.Set<Paper>().AnyAsync(paper => paper.Id == id && paper.CancelledReason == null, work.Stop);
}
