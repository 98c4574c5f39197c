using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.Measured;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Serving;

namespace Qingjian.Cases.Ordinary.ClosingStage;

/// <summary>催告 (DOC39): once the time to pay is over and something is still owed.</summary>
[Issues(PaperCode.PaymentDemand)]
internal sealed class DemandPayment(CaseServices services, Debts debts) : CaseAction<EmptyRequest>(services)
{
    protected override Rule<CaseWork>[] Rules =>
        [
            ResultChanges.NotHeld,
            new("case-state", "尚未催告", "生态环境行政处罚办法第七十二条", IsDemanded, "本案已经催告。如催告书尚未送达而需要重作，请先作废。")
            {
                Hides = true,
            },
            new("nothing-owed", "尚有款项未缴清", "", async it => (await debts.GetAmountOwed(it)).Yuan <= 0, "罚款已缴清，无须催告。") { Hides = true },
            EnforcementTimes.NotStayedByContest,
            EnforcementTimes.NotStayed,
            new(
                "deferral-open",
                "延期（分期）缴纳的申请已经答复",
                "生态环境行政处罚办法第七十四条",
                it => it.Case.Execution?.Deferral is { AnsweredOn: null },
                "当事人申请了延期（分期）缴纳，请先答复再催告。"
            ),
            new("not-due", "缴款期限已经届满", "行政处罚法第七十二条", async it =>
                (
                    CourtWindow.DeferredUntil(it.Case, await debts.LoadClocks(it.Case, it.Cancellation))
                    ?? (await debts.LoadDebt(it.Case, it.Today, it.Cancellation))!.DueOn
                )
                    is var due
                && !(it.Today > due)
                    ? $"缴款期限{(due is { } day ? $"至{BeijingTime.InChinese(day)}" : "尚未确定")}，期满未缴的才能催告。"
                    : null
            ),
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, EmptyRequest request)
    {
        var caseFile = work.Case;
        var debt = (await debts.LoadDebt(caseFile, work.Today, work.Cancellation))!;
        if (await work.VoidUnserved("已重新催告", PaperCode.PaymentDemand) is { } refusal)
            return refusal;
        var names = await PaperNames.Of(work);
        var paper = await work.Issue(PaperCode.PaymentDemand, _ => EnforcementPapers.BuildDemand(caseFile, names, debt, work.Limits, work.Today));
        caseFile.Execution = (caseFile.Execution ?? new Execution([])) with { DemandPaperId = paper.Id };
        work.AddHistory($"制作催告书 {paper.Number}：罚款 {debt.Principal} 元，加处罚款 {debt.LateFee} 元");
        return null;
    }

    private static async Task<bool> IsDemanded(CaseWork work) =>
        work.Case is { State: CaseState.Demanded, Execution.DemandPaperId: { } id }
        && await work.Db.Set<Paper>().AnyAsync(paper => paper.Id == id && paper.CancelledReason == null, work.Cancellation);
}
