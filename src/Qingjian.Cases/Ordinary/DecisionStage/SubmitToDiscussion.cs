namespace Qingjian.Cases.Ordinary.DecisionStage;

/// <summary>提请集体讨论 (办法30 art 52).</summary>
internal sealed class SubmitToDiscussion(CaseServices services) : CaseAction<EmptyRequest>(services)
{
    protected override Task<bool> IsOffered(CaseWork work) => Task.FromResult(work.Case.NeedsDiscussion());

    protected override Rule<CaseWork>[] Rules => [CaseRules.Reviewed.When(it => it.Case.Notice is null), CaseRules.BasisCurrent];
}
