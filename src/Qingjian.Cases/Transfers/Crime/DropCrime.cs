using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Transfers.Crime;

/// <summary>撤销案件 after it was filed (衔接办法 arts 9, 17).</summary>
internal sealed class DropCrime(CaseServices services, FileStore files) : ReplyAction<CrimeTransfer, Replying>(services, files)
{
    protected override async Task<Refusal?> ApplyReply(CrimeTransfer procedure, Replying request, TransferReply reply, CaseWork work)
    {
        await work.RecordPoliceDecision(reply);
        return await work.ResumeDecisionClock(reply.ToldOn);
    }
}
