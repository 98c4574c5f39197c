using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures.Preservations;

/// <summary>自动解除 (办法30 art 33): the registration lapses because no decision was made in time.</summary>
internal sealed class LapsePreservation(CaseServices services) : SubProcedureAction<Preservation, TimeUp>(services)
{
    protected override async Task<Refusal?> Execute(Preservation procedure, TimeUp request, CaseWork work)
    {
        procedure.EndedOn = request.LastDay.AddDays(1);
        await work.EndClock(Preservation.Term, "未作处理，自动解除", request.LastDay);
        await work.EndClock(Preservation.Backfill, "未补办审批", request.LastDay);
        work.AddHistory($"至{BeijingTime.InChinese(request.LastDay)}未作出处理决定，自动解除（生态环境行政处罚办法第三十三条）");
        return null;
    }
}
