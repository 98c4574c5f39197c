using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Transfers.Demands;

/// <summary>The transfer that was demanded has gone out.</summary>
internal sealed class MeetDemand(CaseServices services) : SubProcedureAction<TransferDemand, Transfer>(services)
{
    protected override async Task<Refusal?> Execute(TransferDemand procedure, Transfer request, CaseWork work)
    {
        procedure.TransferId = request.Id;
        await work.EndClock(TransferDemand.ClockKey, "已移送");
        work.AddHistory($"已移送{request.Recipient} {request.Number}");
        return null;
    }
}
