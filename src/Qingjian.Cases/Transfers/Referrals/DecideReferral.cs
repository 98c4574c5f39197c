using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Approving;

namespace Qingjian.Cases.Transfers.Referrals;

/// <summary>A head who does not handle the case says yes or no.</summary>
internal sealed class DecideReferral(CaseServices services) : ByApprover<Referral, Ticked>(services)
{
    protected override Task<Refusal?> Execute(Referral procedure, Ticked request, CaseWork work) => TransferGuards.Done;
}
