using Qingjian.Cases.Ordinary.Officers;

namespace Qingjian.Cases.Ordinary.InvestigationStage;

/// <summary>中止调查 (办法30 art 35): the head decides; meanwhile the time to decide stands still.</summary>
internal sealed class SuspendInvestigation(CaseServices services) : CaseAction<ReasonRequest>(services)
{
    protected override CaseRoleKind? Role => CaseRoleKind.Decider;

    protected override Task<Refusal?> Execute(CaseWork work, ReasonRequest request)
    {
        work.Case.Suspension = new Suspension(work.Today, request.Reason.Trim(), work.Caller.Name);
        return work.Clocks.Pause(work.Case.Id, "decision", work.Today, "suspension", "中止", work.Cancellation);
    }
}
