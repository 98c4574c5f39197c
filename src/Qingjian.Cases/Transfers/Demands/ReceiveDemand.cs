using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Transfers.Demands;

/// <summary>The time to transfer runs from the day on which the agency has the opinion.</summary>
internal sealed class ReceiveDemand(CaseServices services, FileStore files) : ReplyAction<TransferDemand, Replying>(services, files)
{
    protected override async Task<Refusal?> ApplyReply(TransferDemand procedure, Replying request, TransferReply reply, CaseWork work)
    {
        await work.StartClock(TransferDemand.ClockKey, reply.ToldOn);
        return null;
    }
}
