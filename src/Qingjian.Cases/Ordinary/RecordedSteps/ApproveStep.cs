using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Ordinary.RecordedSteps;

/// <summary>A head approves a step. The file may have changed since the proposal, so the rules of the kind are tested again.</summary>
[Issues(PaperCode.EnforcementStep, StepPapers.Decision, StepPapers.Notice, StepPapers.Letter, StepPapers.Record)]
internal sealed class ApproveStep(CaseServices services, StepRules rules, PutStepIntoEffect putIntoEffect, ApplyStepToCase apply)
    : SubProcedureAction<RecordedStep, ReasonRequest>(services)
{
    /// <summary>The rules for the head who approves, refuses or revokes a step.</summary>
    public static Rule<ProcedureWork<RecordedStep>>[] HeadRules =>
        [
            new(
                "same-person",
                "审批人不是本案的承办人或提请人",
                "",
                it => it.Work.ByHandler || it.Caller.Is(it.Procedure.ProposedBy),
                "承办人不得审批自己提出的事项。请由其他负责人办理。"
            )
            {
                OfCaller = true,
            },
            .. OnCase(CaseSeparation.BuildRule(CaseRoleKind.Decider, _ => CaseRoleKind.Decider)),
        ];

    protected override Rule<ProcedureWork<RecordedStep>>[] Rules =>
        [
            .. HeadRules,
            new("step-fallen", "事项所依据的处罚决定仍然有效", "", it => !it.Procedure.Stands(it.Case), "该事项所依据的处罚决定已被撤销或变更。请不予批准。"),
        ];

    protected override IEnumerable<RuleHeading> ResultRules => rules.Conditions;

    protected override async Task<Refusal?> Execute(RecordedStep procedure, ReasonRequest request, CaseWork work) =>
        await rules.Check(work, procedure) ?? await putIntoEffect.Run(procedure, work) ?? await apply.ApplyFromStep(work, procedure);
}
