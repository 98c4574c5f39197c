using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Redress;

/// <summary>After a correction, sets the case's state from its payments. A closing that assumed the debt was paid is cancelled; its paper stays in the
/// file.</summary>
internal sealed class ResumeExecution : EntityAction<Case, EmptyRequest>
{
    /// <summary>How far the execution has come.</summary>
    public static CaseState StateOf(Case caseFile) =>
        caseFile.Execution switch
        {
            { AppliedToCourtOn: not null } => CaseState.Court,
            { DemandPaperId: not null } => CaseState.Demanded,
            { Payments.Count: > 0 } => CaseState.InExecution,
            _ => CaseState.Served,
        };

    public override Task<Refusal?> Execute(Case entity, EmptyRequest request, UnitOfWork work)
    {
        work.AddHistory(entity.State == CaseState.Closed ? "更正后款项没有缴清，撤销结案，恢复执行" : "更正后没有缴款");
        (entity.State, entity.Closing, entity.ActedAt) = (StateOf(entity), null, work.Now);
        return Task.FromResult<Refusal?>(null);
    }
}
