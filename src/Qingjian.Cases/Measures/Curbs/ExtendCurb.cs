using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Measured;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures.Curbs;

/// <summary>延长限制生产 (DOC34E, 限停办法 art 15): the head may extend the term once, before it expires.</summary>
[Issues(PaperCode.ProductionLimitExtension)]
internal sealed class ExtendCurb(CaseServices services, CurbTrust trust) : SubProcedureAction<Curb, LongerTerm>(services)
{
    private const string Article = $"{CurbRules.Measures}第十五条";

    protected override CaseRoleKind? Role => CaseRoleKind.Decider;

    protected override Rule<ProcedureWork<Curb>>[] Rules =>
        [
            new("no-term", "是限制生产", Article, it => it.Procedure.Kind == CurbKind.Stop, "停产整治至解除之日止，没有可延长的期限。") { Hides = true },
            new("extended-once", "期限未延长过", Article, it => it.Procedure.ExtendedOn is not null, "限制生产期限已经延长过一次，不得再次延长。"),
            new("extension-late", "期限尚未届满", Article, it => it.Procedure.EndsOn < it.Today, "限制生产期限已经届满，不能延长。"),
            .. OnCase(CurbRules.DecisionStands, ResultChanges.NotHeld, trust.Confirmed),
        ];

    protected override async Task<Refusal?> Execute(Curb procedure, LongerTerm request, CaseWork work)
    {
        if (await work.Clocks.Extend(procedure.Id, Curb.Term, work.Caller.Name, request.Reason.Trim(), work.Today, work.Cancellation) is { } why)
            return why;
        (procedure.ExtendedOn, procedure.EndsOn) = (work.Today, (await work.Clocks.FindRunning(procedure.Id, Curb.Term, work.Cancellation))!.DueOn);
        await procedure.RecordIssue(work.Issue(PaperCode.ProductionLimitExtension, head => CurbPapers.BuildExtension(work, procedure, request, head)));
        work.AddHistory($"延长期限至{BeijingTime.InChinese(procedure.EndsOn!.Value)}");
        return null;
    }
}
