using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;

namespace Qingjian.Cases.Collection;

/// <summary>Starts the clock for applying to the court, for a case that was served without that clock.</summary>
internal sealed class OpenCourtWindow(CaseServices services, Debts debts) : CaseAction<EmptyRequest>(services)
{
    protected override async Task<Refusal?> Execute(CaseWork work, EmptyRequest request)
    {
        await debts.Settle(work);
        return work.Case.CourtBy is null ? Refusal.Of("no-window", "本案现在没有申请强制执行的期限。") : null;
    }
}
