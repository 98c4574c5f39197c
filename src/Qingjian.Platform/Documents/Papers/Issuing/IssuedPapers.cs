using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Documents.Papers.Issuing;

/// <summary>Finds a paper by its check code.</summary>
internal sealed class IssuedPapers(PlatformDb db) : ICheckCodeSource
{
    public async Task<Issued?> Find(string digest, string? number, CancellationToken ct)
    {
        var found = db.Set<Paper>().IgnoreQueryFilters().AsNoTracking().WithCheckCode(digest).Where(p => p.Number == number);
        return await found.FirstOrDefaultAsync(ct) is { } paper ? await ToIssued(db, paper, ct) : null;
    }

    public static async Task<Issued> ToIssued(ModuleDb db, Paper paper, CancellationToken ct)
    {
        var agency = PaperContent.FromJson(paper.Content).Agency;
        return new(
            paper.Id,
            paper.Title,
            paper.Number,
            agency,
            paper.PrintedOn,
            paper.DocxSha256,
            IsDocx: true,
            await db.FindVoidReason(paper, ct) is not null
        );
    }
}
