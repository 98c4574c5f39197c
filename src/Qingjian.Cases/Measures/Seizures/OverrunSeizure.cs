using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures.Seizures;

/// <summary>期限届满 (强制法 art 28): the items must now be released. The clock keeps running, and so shows how late the release came.</summary>
internal sealed class OverrunSeizure(CaseServices services) : SubProcedureAction<Seizure, TimeUp>(services)
{
    protected override Task<Refusal?> Execute(Seizure procedure, TimeUp request, CaseWork work)
    {
        work.AddHistory($"期限已于{BeijingTime.InChinese(request.LastDay)}届满，应当解除（行政强制法第二十八条）");
        return Task.FromResult<Refusal?>(null);
    }
}
