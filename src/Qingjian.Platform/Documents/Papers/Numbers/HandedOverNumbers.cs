using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.Papers.Issuing;

namespace Qingjian.Platform.Documents.Papers.Numbers;

/// <summary>The number of a paper that was handed over on site, before the server knew of it. The party holds the paper, so it is filed even if another
/// paper has that number.</summary>
public static class HandedOverNumbers
{
    /// <summary>The number under which such a paper is registered: its own, or a marked form of it if another paper has or has reserved that one.</summary>
    /// <param name="db">Context of the pending change.</param>
    /// <param name="number">The number as printed on the paper.</param>
    /// <param name="paperId">The id for which it was reserved; null for a number that the server did not give.</param>
    /// <param name="ct">Cancels.</param>
    public static async Task<string> ResolveRegisteredNumber(this ModuleDb db, string number, string? paperId, CancellationToken ct)
    {
        var papers = db.Set<Paper>().IgnoreQueryFilters();
        if (!await papers.AnyAsync(paper => paper.Number == number, ct) && !await IsAlreadyIssued(db, number, paperId, ct))
            return number;
        for (var count = 1; ; count++)
        {
            var marked = $"{number}（重号{count}）";
            if (!await papers.AnyAsync(paper => paper.Number == marked, ct))
                return marked;
        }
    }

    // People write the brackets and the zeros of one number in many ways.
    private static async Task<bool> IsAlreadyIssued(ModuleDb db, string number, string? paperId, CancellationToken ct)
    {
        if (WrittenNumber.Read(number) is not { } written)
            return false;
        var sameSequence = await db.Set<PaperNumber>()
            .IgnoreQueryFilters()
            .Where(given => given.Year == written.Year && given.Sequence == written.Sequence && given.PaperId != paperId)
            .Select(given => given.Number)
            .ToListAsync(ct);
        return sameSequence.Exists(given => WrittenNumber.Read(given) is { } other && WrittenNumber.IsSameLead(other.Lead, written.Lead));
    }
}
