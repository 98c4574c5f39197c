using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Transfers.Demands;

/// <summary>The procuratorate withdraws its opinion. The agency has no action of its own to set an opinion aside.</summary>
internal sealed class WithdrawDemand(CaseServices services, FileStore files) : ReplyAction<TransferDemand, Replying>(services, files)
{
    protected override async Task<Refusal?> ApplyReply(TransferDemand procedure, Replying request, TransferReply reply, CaseWork work)
    {
        await work.EndClock(TransferDemand.ClockKey, "检察意见已撤回", reply.On);
        return null;
    }
}
