using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures.Seizures;

/// <summary>公告期满 (查封办法 art 21): nobody collected the items, so the party bears any loss.</summary>
internal sealed class EndClaimNotice(CaseServices services) : SubProcedureAction<Seizure, TimeUp>(services)
{
    protected override async Task<Refusal?> Execute(Seizure procedure, TimeUp request, CaseWork work)
    {
        await work.EndClock(Seizure.Claim, "逾期未领回", request.LastDay);
        work.AddHistory("公告期满未领回，损失由当事人承担（查封扣押办法第二十一条）");
        return null;
    }
}
