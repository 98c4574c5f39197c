using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Discretion;

/// <summary>不批准偏离: the fine is weighed anew. The refused deviation stays in the history.</summary>
internal sealed class RefuseDeviation(CaseServices services) : CaseAction<ReasonRequest>(services)
{
    protected override Rule<CaseWork>[] Rules => [.. ApproveDeviation.AnswerRules];

    protected override Task<Refusal?> Execute(CaseWork work, ReasonRequest request)
    {
        var violation = work.Case.FindPendingDeviation()!;
        work.AddHistory(work.Case.PrefixViolation(violation.Number, $"不批准偏离裁量表的 {violation.Assessment!.Confirmed} 元，须重新裁量"));
        work.Case.SetViolation(violation with { Assessment = null });
        return Task.FromResult<Refusal?>(null);
    }
}
