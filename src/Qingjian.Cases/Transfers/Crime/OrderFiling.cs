using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Transfers.Crime;

/// <summary>The procuratorate tells the police to file: upon the agency's suggestion, or of its own accord (衔接办法 arts 12, 15).</summary>
internal sealed class OrderFiling(CaseServices services, FileStore files) : ReplyAction<CrimeTransfer, Replying>(services, files)
{
    protected override async Task<Refusal?> ApplyReply(CrimeTransfer procedure, Replying request, TransferReply reply, CaseWork work)
    {
        await work.EndClock("crime_reconsider", "检察院通知立案", reply.ToldOn);
        return await work.PauseDecisionClock(reply.ToldOn);
    }
}
