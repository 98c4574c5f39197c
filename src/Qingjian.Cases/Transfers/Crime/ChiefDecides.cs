using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Approving;
using Qingjian.Cases.Ordinary.NoticeStage;
using Qingjian.Cases.Ordinary.SubProcedures;
using Qingjian.Cases.Transfers.Demands;
using Qingjian.Cases.Transfers.Hints;

namespace Qingjian.Cases.Transfers.Crime;

internal sealed record ChiefsOpinion(
    long Version,
    [FormField("意见和理由", MaxLength = 1000)] string Reason,
    [FormField("我是主持工作的副职负责人", Optional = true, Hint = "涉嫌犯罪移送由正职负责人或主持工作的负责人审批")] bool Presides,
    [FormField(IHasApprovalItems.Label, Optional = true)] IReadOnlyList<ReviewItem>? Items = null
) : IHasApprovalItems, IHasReason;

/// <summary>The chief decides on the report (DOC44); his reasons are recorded whether he approves or not (移送规定 art 5).</summary>
[Issues(PaperCode.CrimeTransferApproval)]
internal abstract class ChiefDecides(CaseServices services, IOfficers officers) : ByApprover<CrimeTransfer, ChiefsOpinion>(services)
{
    protected override Rule<ProcedureRequest<CrimeTransfer, ChiefsOpinion>>[] RequestRules =>
        [
            new("not-chief", "由正职负责人或主持工作的负责人审批", $"{TransferLaw.CrimeTransferRules}第五条", async it =>
                ((await officers.FindPerson(it.Caller.PersonId, it.Work.Cancellation))?.JobTitle ?? it.Caller.PostTitle) is var title
                && title.Contains('副', StringComparison.Ordinal)
                && !it.Request.Presides
                    ? $"您是{title}。涉嫌犯罪移送须由正职负责人或主持工作的负责人审批（{TransferLaw.CrimeTransferRules}第五条）。"
                    : null
            )
            {
                Field = "presides",
            },
        ];

    protected override async Task<Refusal?> Execute(CrimeTransfer procedure, ChiefsOpinion request, CaseWork work)
    {
        var (actionTitle, chief) = (work.Audit.Title, $"{(request.Presides ? "主持工作的负责人" : "正职负责人")}：{work.Caller.Name}");
        var paper = await work.Issue(PaperCode.CrimeTransferApproval, head =>
            CrimePapers.ApprovalBlocks(work.Case, procedure, $"{actionTitle}。{request.Reason.Trim()}", chief, head.Day)
        );
        await work.EndClock("crime_approve", actionTitle);
        work.AddHistory($"{actionTitle} {paper.Number}");
        return null;
    }
}

internal sealed class RefuseCrimeTransfer(CaseServices services, IOfficers officers, HintsOfCase hints) : ChiefDecides(services, officers)
{
    protected override Rule<ProcedureWork<CrimeTransfer>>[] FurtherRules =>
        [
            new("transfer-demanded", "检察院没有建议移送", TransferDemand.Article, async it =>
                (await TransferDemand.FindOpen(it.Work))?.RefuseStep("不批准移送")
            ),
        ];

    // The chief's reason dismisses only the hints shown now, not later ones.
    protected override async Task<Refusal?> Execute(CrimeTransfer procedure, ChiefsOpinion request, CaseWork work)
    {
        var dismissal = HintDismissal.Of((await hints.LoadHints(work.Case, work.Cancellation)).Hints, request.Reason, work.Caller.Name, work.Today);
        (await hints.FindOrAddCheck(work.Case, work.Cancellation)).Dismissal = dismissal with { ApprovedByName = work.Caller.Name };
        return await base.Execute(procedure, request, work);
    }
}

internal sealed class ApproveCrimeTransfer(CaseServices services, IOfficers officers) : ChiefDecides(services, officers)
{
    protected override async Task<Refusal?> Execute(CrimeTransfer procedure, ChiefsOpinion request, CaseWork work)
    {
        if (await base.Execute(procedure, request, work) is { } why)
            return why;
        await work.StartClock("crime_deliver", work.Now);
        await work.RequirePlatformEntry(procedure);
        return null;
    }
}
