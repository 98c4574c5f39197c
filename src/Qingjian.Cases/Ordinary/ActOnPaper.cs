namespace Qingjian.Cases.Ordinary;

/// <summary>An act on a paper of a case, offered beside the paper where the paper itself allows it.</summary>
internal abstract class ActOnPaper<TAsk>(CaseOffice office) : ActOnCase<TAsk>(office)
{
    /// <summary>Whether it is the act for this kind of paper.</summary>
    protected virtual bool Fits(Paper paper) => true;

    /// <summary>Why it cannot be done to this paper, whatever is asked.</summary>
    protected abstract Refusal? Not(CaseWork work, Paper paper);

    /// <summary>Does it, or says why not.</summary>
    protected abstract Task<Refusal?> Do(CaseWork work, Paper paper, TAsk request);

    protected sealed override Task<bool> Useful(CaseWork work) => Task.FromResult(work.Part is Paper paper && Fits(paper) && Not(work, paper) is null);

    protected sealed override Task<Refusal?> Not(CaseWork work) =>
        Task.FromResult(work.Part is Paper paper ? Not(work, paper) : Refusal.Of("no-paper", "没有找到这份文书，请刷新后再试。"));

    protected sealed override Task<Refusal?> Do(CaseWork work, TAsk request) => Do(work, (Paper)work.Part!, request);
}

/// <summary>Kinds of papers that lead the case on.</summary>
internal static class LeadingPapers
{
    /// <summary>行政处罚事先告知书, with or without the hearing.</summary>
    public static bool IsNotice(this Paper paper) => paper.Code is "DOC18" or "DOC18H";

    /// <summary>行政处罚决定书, 不予行政处罚决定书, or the paper that says what a changed decision imposes.</summary>
    public static bool IsDecision(this Paper paper) => paper.Code is "DOC25" or "DOC26" or "DOC28" or "AMEND" or "AMEND-PAY";
}
