using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Ordinary.Interviews;

/// <summary>退回修改, if the interviewee wants a correction before signing, or 作废. In both cases the printed sheet becomes invalid.</summary>
internal sealed class UnfixInterview(CaseServices services) : SubProcedureAction<CaseInterview, ReasonRequest>(services)
{
    protected override Task<Refusal?> Guard(CaseInterview procedure, CaseWork work) => work.Check([CaseRules.Handler]);

    protected override Task<Refusal?> Execute(CaseInterview procedure, ReasonRequest request, CaseWork work)
    {
        procedure.Sheet = null;
        return Task.FromResult<Refusal?>(null);
    }
}
