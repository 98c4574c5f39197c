using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files.EvidenceLog;

namespace Qingjian.Platform.Documents.Papers.Issuing;

/// <summary>A paper as another page points at it.</summary>
/// <param name="Id">Id; the page is <c>/papers/{id}</c>.</param>
/// <param name="Code">Code in <c>law/documents</c>.</param>
/// <param name="Title">Title as printed.</param>
/// <param name="Number">Its number; null when it has none.</param>
/// <param name="PrintedOn">Its date.</param>
/// <param name="IssuedByName">Who issued it.</param>
public sealed record PaperLink(string Id, string Code, string Title, string? Number, DateOnly PrintedOn, string IssuedByName);

/// <summary>Finds the papers of an entity.</summary>
public static class PaperLinks
{
    /// <summary>The papers of an object, oldest first.</summary>
    public static async Task<IReadOnlyList<PaperLink>> Papers(this ModuleDb db, string ownerId, CancellationToken ct) =>
        await db.Set<Paper>()
            .AsNoTracking()
            .Where(p => p.OwnerId == ownerId)
            .OldestFirst()
            .ThenBy(p => p.Code)
            .Select(p => new PaperLink(p.Id, p.Code, p.Title, p.Number, p.PrintedOn, p.IssuedByName))
            .ToListAsync(ct);

    /// <summary>The papers of some objects as issued, for a bundle of evidence.</summary>
    public static async Task<IReadOnlyList<BundlePaper>> LoadForBundle(this ModuleDb db, IReadOnlyCollection<string> ownerIds, CancellationToken ct)
    {
        var papers = await db.Set<Paper>()
            .AsNoTracking()
            .Where(p => ownerIds.Contains(p.OwnerId))
            .OldestFirst()
            .Join(
                db.Set<PaperFile>(),
                p => p.Id,
                f => f.PaperId,
                (p, f) =>
                    new
                    {
                        p.Id,
                        p.Title,
                        p.Number,
                        p.IssuedByName,
                        p.PrintedOn,
                        f.Docx,
                    }
            )
            .ToListAsync(ct);
        var stampedCopies = new List<BundlePaper>();
        var stamped = await db.FindStamped(papers.ConvertAll(p => p.Id), ct);
        foreach (var p in papers.Where(each => stamped.ContainsKey(each.Id)))
            stampedCopies.AddRange((await db.LoadStampedFiles(stamped[p.Id], ct)).ToBundlePapers($"{p.Title}{p.Number}"));
        return
        [
            .. papers.Select(p => new BundlePaper($"{p.Title}{p.Number}.docx", p.Docx)
            {
                Facts = [("制作人", p.IssuedByName), ("落款日期", $"{p.PrintedOn:yyyy-MM-dd}")],
            }),
            .. stampedCopies,
        ];
    }

    /// <summary>Both stamped files under the name of their paper.</summary>
    public static IEnumerable<BundlePaper> ToBundlePapers(this StampedFiles files, string name) =>
        [new($"{name}.pdf", files.Pdf), new($"{name}.ofd", files.Ofd)];
}
