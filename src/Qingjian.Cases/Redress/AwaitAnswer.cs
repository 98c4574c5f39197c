using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Redress;

/// <summary>The agency's time to answer begins (行政复议法 arts 48, 54; 行政诉讼法 art 67).</summary>
internal sealed class AwaitAnswer(CaseServices services) : SubProcedureAction<Remedy, EmptyRequest>(services)
{
    protected override async Task<Refusal?> Execute(Remedy procedure, EmptyRequest request, CaseWork work)
    {
        if (work.Clocks.Limits(procedure.CopyReceivedOn).Find(procedure.AnswerKey()) is null)
            return Refusal.OfField("remedy-day", "copyReceivedOn", "期限表中没有该日适用的答复期限，请核对日期。");
        await work.StartClock(procedure.AnswerKey(), procedure.CopyReceivedOn);
        return null;
    }
}
