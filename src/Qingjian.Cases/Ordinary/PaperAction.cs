namespace Qingjian.Cases.Ordinary;

/// <summary>An action on a paper of a case, offered beside the paper where the paper itself allows it.</summary>
internal abstract class PaperAction<TRequest>(CaseServices services) : CaseAction<TRequest>(services)
{
    /// <summary>Whether this action applies to this kind of paper.</summary>
    protected virtual bool AppliesTo(Paper paper) => true;

    /// <summary>What must be true of the paper, whatever is asked.</summary>
    protected abstract Rule<CaseWork>[] PaperRules { get; }

    /// <summary>Performs the action on the paper, or returns a refusal.</summary>
    protected abstract Task<Refusal?> Execute(CaseWork work, Paper paper, TRequest request);

    protected sealed override async Task<bool> IsOffered(CaseWork work) => work.Part is Paper paper && AppliesTo(paper) && await PassesRules(work);

    protected sealed override Rule<CaseWork>[] Rules =>
        [new("no-paper", "文书属于本案", "", it => it.Part is not Paper, "未找到该文书，请刷新后再试。"), .. PaperRules];

    protected sealed override Task<Refusal?> Execute(CaseWork work, TRequest request) => Execute(work, (Paper)work.Part!, request);
}

/// <summary>The kinds of paper that move a case to its next stage.</summary>
internal static class LeadingPapers
{
    /// <summary>行政处罚事先告知书, with or without the hearing.</summary>
    public static bool IsNotice(this Paper paper) => paper.Code is PaperCode.PenaltyNotice or PaperCode.PenaltyNoticeWithHearing;

    /// <summary>行政处罚决定书, 不予行政处罚决定书, or the paper that says what a changed decision imposes.</summary>
    public static bool IsDecision(this Paper paper) =>
        paper.Code is PaperCode.PenaltyDecision or PaperCode.NoPenaltyDecision or PaperCode.DailyFineDecision or "AMEND" or "AMEND-PAY";
}
