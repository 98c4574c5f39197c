using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Officers;

namespace Qingjian.Cases.Discretion;

/// <summary>批准偏离: a head approves the confirmed fine although the table gives a different one. Several deviations are answered in order.</summary>
internal sealed class ApproveDeviation(CaseServices services) : CaseAction<ReasonRequest>(services)
{
    protected override Rule<CaseWork>[] Rules => [.. AnswerRules];

    protected override Task<Refusal?> Execute(CaseWork work, ReasonRequest request)
    {
        var violation = work.Case.FindPendingDeviation()!;
        var assessment = violation.Assessment!;
        work.Case.SetViolation(violation with { Assessment = assessment with { Approval = new(request.Reason.Trim(), work.Caller.Name, work.Now) } });
        work.AddHistory(
            work.Case.PrefixViolation(violation.Number, $"批准偏离裁量表：建议 {assessment.Suggested ?? Money.Zero} 元，确认 {assessment.Confirmed} 元")
        );
        return Task.FromResult<Refusal?>(null);
    }

    public static readonly Rule<CaseWork>[] AnswerRules =
    [
        new("no-deviation", "有等待批准的偏离", "", it => it.Case.FindPendingDeviation() is null, "本案没有等待批准的偏离，请刷新后查看。") { Hides = true },
        CaseSeparation.BuildRule(CaseRoleKind.Decider, _ => CaseRoleKind.Decider),
    ];
}
