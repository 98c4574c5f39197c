using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.OfficialSeals;
using Qingjian.Platform.Documents.Papers.Issuing;

namespace Qingjian.Platform.Documents.SignedCopies;

/// <summary>The signed copies of papers, which a page names by their ids or a scan by their check codes and numbers.</summary>
internal static class ReadSignedCopies
{
    private const int MaxPapers = 200;

    /// <param name="PaperId">For a loose sheet, its code.</param>
    /// <param name="CheckCode">The digest in the check code on its pages.</param>
    /// <param name="Party">Whom it concerns, where it says so.</param>
    /// <param name="Copies">The present copy first, if there is one, then the earlier ones.</param>
    /// <param name="HeldFileId">The copy, where another step holds it.</param>
    /// <param name="Blocked">Why the caller cannot add or replace a copy; null if he can.</param>
    /// <param name="Step">The step that takes its scan instead.</param>
    internal sealed record OfPaper(
        string PaperId,
        string Title,
        string? Number,
        DateOnly PrintedOn,
        string CheckCode,
        string? Party,
        IReadOnlyList<Copy> Copies,
        string? HeldFileId,
        string? Blocked,
        bool MayWithdraw,
        ScanStep? Step
    );

    internal sealed record Copy(
        string Id,
        IReadOnlyList<string> FileIds,
        DateTimeOffset AddedAt,
        string AddedByName,
        DateTimeOffset? EndedAt,
        string? EndedByName,
        string? EndedReason
    );

    /// <summary>Each parameter is a list with commas. A paper that the caller may not see is left out, whatever names it.</summary>
    public static async Task<Ok<List<OfPaper>>> List(
        PlatformDb db,
        CopyRights rights,
        ILooseSheets looseSheets,
        CancellationToken ct,
        string ids = "",
        string codes = "",
        string numbers = ""
    )
    {
        var (paperIds, paperNumbers) = (Split(ids), Split(numbers));
        var visible = db.Set<Paper>().AsNoTracking().OrderBy(paper => paper.Id);
        var papers = await visible.Where(paper => paperIds.Contains(paper.Id) || paperNumbers.Contains(paper.Number!)).Take(MaxPapers).ToListAsync(ct);
        foreach (var code in Split(codes).Where(code => code.Length == PublicSite.DigitsShown))
            papers.AddRange(await visible.WithCheckCode(code).Take(MaxPapers).ToListAsync(ct));
        var foundIds = papers.ConvertAll(paper => paper.Id);
        var copies = await db.Set<SignedCopy>().AsNoTracking().Where(copy => foundIds.Contains(copy.PaperId)).ToListAsync(ct);
        var found = new List<OfPaper>();
        foreach (var paper in papers.DistinctBy(paper => paper.Id).OrderBy(paper => paper.Position).Take(MaxPapers))
            found.Add(View(paper, copies.Where(copy => copy.PaperId == paper.Id), await rights.FindTerms(paper, ct)));
        found.AddRange((await looseSheets.Find(Split(codes), papers, ct)).Select(View));
        return TypedResults.Ok(found);
    }

    private static List<string> Split(string list) => [.. list.Split(',', StringSplitOptions.RemoveEmptyEntries).Distinct().Take(MaxPapers)];

    private static OfPaper View(Paper paper, IEnumerable<SignedCopy> copies, CopyTerms terms) =>
        new(
            paper.Id,
            paper.Title,
            paper.Number,
            paper.PrintedOn,
            paper.ContentSha256[..PublicSite.DigitsShown],
            PaperParty.FindName(paper),
            [
                .. from copy in copies
                orderby copy.Ordinal descending
                select new Copy(copy.Id, copy.FileIds, copy.AddedAt, copy.AddedByName, copy.EndedAt, copy.EndedByName, copy.EndedReason),
            ],
            terms.HeldFileId,
            terms.Refusal?.Message,
            (terms.Refusal ?? terms.WithdrawalRefusal) is null,
            terms.Step
        );

    private static OfPaper View(SheetToScan sheet)
    {
        var isOpen = sheet.Step.Try(out var step, out var why);
        var blocked = isOpen ? null : why!.Message;
        return new(sheet.Code, sheet.Title, sheet.Number, sheet.PrintedOn, sheet.Code, sheet.Party, [], HeldFileId: null, blocked, MayWithdraw: false, step);
    }
}
