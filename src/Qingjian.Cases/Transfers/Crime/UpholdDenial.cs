using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Transfers.Crime;

/// <summary>The procuratorate finds that the police were right not to file, so the case returns to the agency.</summary>
internal sealed class UpholdDenial(CaseServices services, FileStore files) : ReplyAction<CrimeTransfer, Replying>(services, files)
{
    protected override Task<Refusal?> ApplyReply(CrimeTransfer procedure, Replying request, TransferReply reply, CaseWork work) =>
        work.ResumeDecisionClock(reply.ToldOn);
}
