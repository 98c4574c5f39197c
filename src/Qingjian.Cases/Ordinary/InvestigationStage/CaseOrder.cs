using static Qingjian.Cases.Ordinary.CaseState;

namespace Qingjian.Cases.Ordinary.InvestigationStage;

/// <summary>Explains the legal order of a case's steps when an action is attempted in a state that does not allow it.</summary>
internal static class CaseOrder
{
    private const string Rules = "生态环境行政处罚办法";

    // The states that every penalty passes.
    private static readonly CaseState[] MainSequence = [Filed, Investigating, UnderReview, Notified, Decided, Served];

    /// <summary>Names the steps that must come first, or the step that the case has already passed, each with its article.</summary>
    /// <param name="caseFile">The case.</param>
    /// <param name="allowedStates">The states that allow the action; the case is in none of them.</param>
    public static string ExplainOrder(Case caseFile, IReadOnlyList<CaseState> allowedStates)
    {
        var steps = ListMissingSteps(caseFile, allowedStates.MinBy(start => (!MainSequence.Contains(start), CountStatesPassed(start)))).ToList();
        return steps.Count > 0 ? $"须先{string.Join("，再", steps)}。" : $"本案已经{DescribeStep(caseFile.State)}。";
    }

    private static IEnumerable<string> ListMissingSteps(Case caseFile, CaseState targetState)
    {
        if (caseFile.State is NotFiled or FilingRevoked or Terminated or Transferred or Revoked or Closed)
            return [];
        var passed = caseFile is { State: LegalReview or Collective, Notice.ReceivedOn: not null }
            ? CountStatesPassed(Notified)
            : CountStatesPassed(caseFile.State);
        if (passed <= CountStatesPassed(targetState))
            return
            [
                .. caseFile.State == Suspended ? [$"恢复调查（{Rules}第三十五条）"] : Array.Empty<string>(),
                .. MainSequence.Take(CountStatesPassed(targetState)).Skip(passed).Select(DescribeStep),
                .. MainSequence.Contains(targetState) ? Array.Empty<string>() : [DescribeStep(targetState)],
            ];
        return targetState switch
        {
            Investigating when caseFile.Decision is null => [$"退回补充调查（{Rules}第四十条）"],
            LegalReview or Collective when caseFile.Decision is null => [DescribeStep(targetState)],
            _ => [],
        };
    }

    // How many states of the main sequence a case in this state has reached. A state that ends a case counts as past all of them.
    private static int CountStatesPassed(CaseState state) =>
        state switch
        {
            CaseState.Filing => 0,
            Filed => 1,
            Investigating or Suspended => 2,
            UnderReview or LegalReview or Collective => 3,
            Notified or Hearing => 4,
            Decided or NoPenalty => 5,
            _ => MainSequence.Length,
        };

    // The step that leads into a state.
    private static string DescribeStep(CaseState state) =>
        state switch
        {
            CaseState.Filing => $"提请立案（{Rules}第十八条）",
            NotFiled => $"决定不予立案（{Rules}第十九条）",
            Filed => $"批准立案（{Rules}第十八条、第十九条）",
            FilingRevoked => $"撤销立案（{Rules}第二十条）",
            Investigating => "由两名执法人员开始调查（行政处罚法第四十二条、第五十四条）",
            Suspended => $"中止调查（{Rules}第三十五条）",
            Terminated => $"终止调查（{Rules}第三十六条）",
            UnderReview => $"提交调查报告送审（{Rules}第三十八条）",
            Notified => $"送达事先告知书（{Rules}第四十四条）",
            Hearing => $"通知听证（{Rules}第四十七条）",
            LegalReview => $"提请法制审核（{Rules}第四十九条）",
            Collective => $"提请集体讨论（{Rules}第五十二条）",
            Decided => $"作出决定（{Rules}第五十三条）",
            NoPenalty => $"决定不予处罚（{Rules}第五十三条）",
            Served => $"送达决定书（{Rules}第五十八条）",
            InExecution => $"开始执行（{Rules}第六十九条）",
            Demanded => $"催告（{Rules}第七十二条）",
            Court => $"申请强制执行（{Rules}第七十一条）",
            Closed => $"结案（{Rules}第七十七条）",
            Transferred => $"移送（{Rules}第十七条、第五十三条）",
            Revoked => $"撤销处罚决定（行政处罚法第七十五条、{Rules}第七十七条）",
            _ => throw new ArgumentOutOfRangeException(nameof(state)),
        };
}
