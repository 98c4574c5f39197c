using Qingjian.Cases.Ordinary.Law;

namespace Qingjian.Cases.Ordinary.DecisionStage;

/// <summary>提请法制审核 (办法30 art 49).</summary>
internal sealed class SubmitToLegalReview(CaseServices services) : CaseAction<EmptyRequest>(services)
{
    // At the stage of collective discussion, the action is offered only if a legal review is still required.
    protected override async Task<bool> IsOffered(CaseWork work) =>
        work.Case.State != CaseState.Collective
        || (CaseGuards.ExplainReviewNeed(work.Case) is not null && !work.Case.LegalReviewStands())
        || await Doubts.FindUnreviewed(work.Db, work.Case, work.Cancellation) is not null;

    protected override Rule<CaseWork>[] Rules => [CaseRules.Reviewed.When(it => it.Case.Notice is null), CaseRules.BasisCurrent];

    protected override Task<Refusal?> Execute(CaseWork work, EmptyRequest request)
    {
        work.AddHistory("提请法制审核", CaseGuards.ExplainReviewNeed(work.Case) ?? "依照本机关规定提请审核");
        return Task.FromResult<Refusal?>(null);
    }
}
