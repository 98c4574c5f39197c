using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Transfers;

/// <summary>An action on a sub-procedure that the officers of the case take.</summary>
internal abstract class ByHandler<T, TRequest>(CaseServices services) : SubProcedureAction<T, TRequest>(services)
    where T : SubProcedure
{
    protected override Task<Refusal?> Guard(T procedure, CaseWork work) => Task.FromResult(work.CheckIsHandler());
}

/// <summary>An action on a sub-procedure that anybody with its permission may take, except the officers of the case.</summary>
internal abstract class ByApprover<T, TRequest>(CaseServices services) : SubProcedureAction<T, TRequest>(services)
    where T : SubProcedure
{
    protected override Task<Refusal?> Guard(T procedure, CaseWork work) => Task.FromResult(work.CheckNotHandler());
}
