using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Transfers.Referrals;

/// <summary>The receipt of the other authority, or its letter that it does not take the case.</summary>
internal sealed class AnswerReferral(CaseServices services, FileStore files) : ReplyAction<Referral, Replying>(services, files)
{
    protected override Task<Refusal?> ApplyReply(Referral procedure, Replying request, TransferReply reply, CaseWork work) => TransferGuards.Done;
}
