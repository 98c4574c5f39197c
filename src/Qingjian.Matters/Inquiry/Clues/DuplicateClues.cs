namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>Which open clues may be the same matter. It is a suggestion: whoever verifies decides.</summary>
internal static class DuplicateClues
{
    /// <summary>Finds open clues at the same enterprise or, for a clue without one, with the same element, county and place or target. The oldest first, at
    /// most 20.</summary>
    public static Task<List<Clue>> FindDuplicates(this MattersDb db, Clue clue, CancellationToken ct)
    {
        var open = db.Clues.Where(c =>
            c.Id != clue.Id && c.CaseId == null && (c.State == ClueState.Registered || c.State == ClueState.Verified || c.State == ClueState.Inspecting)
        );
        var same = clue.EnterpriseId is { } firm
            ? open.Where(c => c.EnterpriseId == firm)
            : open.Where(c =>
                c.EnterpriseId == null && c.Division == clue.Division && c.Element == clue.Element && (c.Place == clue.Place || c.Target == clue.Target)
            );
        return same.OrderBy(c => c.RegisteredAt).Take(20).ToListAsync(ct);
    }

    /// <summary>Lists the clues that were verified as the same matter, were confirmed by the same visit and belong to no case. The oldest first.</summary>
    public static Task<List<Clue>> ListConfirmedWith(this MattersDb db, Clue clue, CancellationToken ct) => db.ListSameMatter(clue, [ClueState.Confirmed], ct);

    /// <summary>Lists the clues of the same matter and visit that belong to no case, including those whose visit is still under way.</summary>
    public static Task<List<Clue>> ListVisitedWith(this MattersDb db, Clue clue, CancellationToken ct) =>
        db.ListSameMatter(clue, [ClueState.Inspecting, ClueState.Confirmed], ct);

    private static Task<List<Clue>> ListSameMatter(this MattersDb db, Clue clue, ClueState[] states, CancellationToken ct) =>
        db
            .Clues.Where(c => c.Id != clue.Id && c.CaseId == null && states.Contains(c.State))
            .Where(c => c.TaskId != null && c.TaskId == clue.TaskId && c.ThreadId == clue.ThreadId)
            .Where(c => c.Element == clue.Element && c.OutletId == clue.OutletId && c.FactorCode == clue.FactorCode)
            .OrderBy(c => c.RegisteredAt)
            .ToListAsync(ct);
}
