using Qingjian.Matters.Inquiry.Clues;

namespace Qingjian.Matters.Targeting;

/// <summary>Reports to the morning list which of its matters were closed or reopened through their clues.</summary>
internal sealed class AnomalyClues(MattersDb db) : IAnomalyClues
{
    public async Task<IReadOnlyList<string>> ListHitsMadeClues(DateTimeOffset since, CancellationToken ct) =>
        await db.Clues.Where(clue => clue.RegisteredAt > since && clue.HitId != null).Select(clue => clue.HitId!).ToListAsync(ct);

    public async Task<IReadOnlyList<VisitedClue>> ListVisited(DateTimeOffset since, CancellationToken ct) =>
        await db
            .Clues.Where(clue => clue.RegisteredAt > since && (clue.HitId != null || clue.SourceSubcode == ModelClues.Subcode))
            .Where(clue => clue.FindingsAt != null && clue.State != ClueState.Inspecting)
            .Select(clue => new VisitedClue(clue.HitId, clue.OutletId, clue.FactFrom, clue.FactTo, clue.FindingsAt))
            .ToListAsync(ct);

    public async Task<IReadOnlyList<WithdrawnClue>> ListWithdrawn(DateTimeOffset since, CancellationToken ct) =>
        await db
            .Clues.IgnoreQueryFilters()
            .Where(clue => clue.RegisteredAt > since && clue.SourceSubcode == ModelClues.Subcode && db.Withdrawals.Any(mark => mark.Id == clue.Id))
            .Select(clue => new WithdrawnClue(clue.OutletId, clue.FactFrom, clue.FactTo, clue.RegisteredAt))
            .ToListAsync(ct);
}
