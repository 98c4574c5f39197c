using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Approving;

namespace Qingjian.Cases.Transfers.Crime;

/// <summary>批准先行决定 (ruling U9): after a decision was refused because of the transfer, the head records why the agency does not wait for the criminal
/// result.</summary>
internal sealed class AllowEarlyDecision(CaseServices services) : ByApprover<CrimeTransfer, Ticked>(services)
{
    protected override Task<bool> IsOffered(CrimeTransfer procedure, CaseWork work) =>
        Task.FromResult(procedure.FineAllowed is null && CaseStateMachine.Undecided.Contains(work.Case.State));

    protected override Task<Refusal?> Execute(CrimeTransfer procedure, Ticked request, CaseWork work)
    {
        procedure.FineAllowed = $"{work.Caller.Name}：{request.Reason.Trim()}";
        work.AddHistory("批准在刑事结果作出前先行决定（处理规则U9）");
        return TransferGuards.Done;
    }
}
