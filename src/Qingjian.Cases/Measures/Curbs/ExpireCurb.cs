using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures.Curbs;

/// <summary>The term of a limit on production is over (限停办法 art 15).</summary>
internal sealed class ExpireCurb(CaseServices services) : SubProcedureAction<Curb, TimeUp>(services)
{
    protected override async Task<Refusal?> Execute(Curb procedure, TimeUp request, CaseWork work)
    {
        await work.EndClock(Curb.Term, "期满", request.LastDay);
        await work.EndClock(Curb.PlanTerm, "未备案", request.LastDay);
        await procedure.Lift(work, request.LastDay.AddDays(1));
        work.AddHistory($"限制生产期限于{BeijingTime.InChinese(request.LastDay)}届满（限制生产停产整治办法第十五条）");
        return null;
    }
}
