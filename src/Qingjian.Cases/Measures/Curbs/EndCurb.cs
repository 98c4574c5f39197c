using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures.Curbs;

/// <summary>终止: ends an order that no longer has a purpose, because the decision no longer stands or the party has ceased to exist.</summary>
internal sealed class EndCurb(CaseServices services) : SubProcedureAction<Curb, ReasonRequest>(services)
{
    protected override CaseRoleKind? Role => CaseRoleKind.Decider;

    protected override async Task<Refusal?> Execute(Curb procedure, ReasonRequest request, CaseWork work)
    {
        (procedure.EndedOn, procedure.Unserved) = (procedure.EndedOn ?? work.Today, 0);
        await work.Clocks.EndAll(procedure.Id, work.Today, "终止", work.Cancellation);
        return null;
    }
}
