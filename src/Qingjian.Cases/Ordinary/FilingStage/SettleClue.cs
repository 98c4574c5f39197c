using Qingjian.Matters.Inquiry.Clues;

namespace Qingjian.Cases.Ordinary.FilingStage;

/// <summary>Ends the clues of a case when its filing is approved or refused, and stops the filing clock.</summary>
internal static class SettleClue
{
    /// <typeparam name="TAction">What becomes of the clue.</typeparam>
    /// <returns>The refusal of the action on a clue; null on success.</returns>
    public static async Task<Refusal?> SettleClues<TAction>(this CaseWork work, string opinion, string result)
        where TAction : EntityAction<Clue, FilingDecision>
    {
        foreach (var clue in await work.Db.Clues.Where(c => c.Id == work.Case.ClueId || c.CaseId == work.Case.Id).ToListAsync(work.Cancellation))
            if (await work.RunAction<Clue, TAction, FilingDecision>(clue, new(opinion)) is { } why)
                return why;
        await work.Clocks.End(work.Case.Id, "case_filing", work.Today, result, work.Cancellation);
        return null;
    }
}
