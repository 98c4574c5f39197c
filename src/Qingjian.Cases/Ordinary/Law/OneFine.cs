namespace Qingjian.Cases.Ordinary;

/// <summary>一事不再罚 (处罚法 art 29). Clues of one thread speak of the same place, so one cause on the same days is one act there.</summary>
internal static class OneFine
{
    /// <summary>Why an act cannot be taken up on a thread, or null.</summary>
    /// <param name="caseId">The case in which it is being worded; null before there is one.</param>
    public static async Task<Refusal?> Twice(MattersDb db, string threadId, Violation one, string? caseId, CancellationToken stop)
    {
        var cases = await db.Set<Case>()
            .AsNoTracking()
            .Where(c => c.ThreadId == threadId && c.State != CaseState.NotFiled && c.State != CaseState.FilingRevoked && c.State != CaseState.Terminated)
            .ToListAsync(stop);
        // A firm and each of its responsible persons answer for the act once each.
        var own = cases.Find(file => file.Id == caseId)?.Party;
        cases.RemoveAll(file => own?.Post is null ? file.Party.Post is not null : !file.Party.IsPerson(own));
        return cases.Find(file => file.Violations().Any(each => (file.Id != caseId || each.Number != one.Number) && each.IsSameAct(one))) is { } other
            ? Refusal.OfField(
                "act-twice",
                "actFrom",
                $"这些日期的违法行为已在案件“{(other.Number.Length > 0 ? other.Number : other.Title)}”中处理，同一违法行为不得给予两次以上罚款（行政处罚法第二十九条），请改正起止日期。"
            )
            : null;
    }
}
