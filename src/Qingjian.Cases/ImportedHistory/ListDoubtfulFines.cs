using Qingjian.Cases.Ordinary;
using Qingjian.Matters.ImportedHistory;

namespace Qingjian.Cases.ImportedHistory;

/// <summary>Lists imported decisions whose stored fine differs from what their row stated; earlier releases did not compare the two. Nothing is
/// changed.</summary>
internal static class ListDoubtfulFines
{
    private const int BatchSize = 500;

    /// <param name="Fine">The stored fine; null for none.</param>
    /// <param name="Why">What the row says instead.</param>
    internal sealed record Row(string Id, string Number, string Party, Money? Fine, string Why);

    public static async Task<Ok<List<Row>>> Handle(MattersDb db, CancellationToken ct)
    {
        var decisions = db.Set<BroughtIn>().AsNoTracking().Where(each => each.Kind == PastKind.Decision);
        List<Row> doubtful = [];
        foreach (
            var ids in (await decisions.OrderByDescending(each => each.Day).ThenBy(each => each.Id).Select(each => each.Id).ToListAsync(ct)).Chunk(BatchSize)
        )
        {
            var rows = await decisions.Where(each => ids.Contains(each.Id)).ToDictionaryAsync(each => each.Id, ct);
            var files = await db.Set<Case>()
                .Where(caseFile => ids.Contains(caseFile.Id))
                .Select(caseFile => new { caseFile.Id, caseFile.Decision })
                .ToDictionaryAsync(file => file.Id, ct);
            foreach (var row in ids.Select(id => rows.GetValueOrDefault(id)).OfType<BroughtIn>())
                if (
                    files.GetValueOrDefault(row.Id)?.Decision is { NoPenalty: false, Penalty.Fine: var fine }
                    && ImportOldDecisions.CheckStoredFine(row, fine) is { } why
                )
                    doubtful.Add(new(row.Id, row.Number, row.Name, fine, why));
        }
        return TypedResults.Ok(doubtful);
    }
}
