using Qingjian.Cases.Ordinary.Pages;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.SubProcedures;
using Qingjian.Platform.Documents.Papers.Writing;

namespace Qingjian.Cases.Ordinary.Serving;

/// <summary>The page in plain words of a paper: for the officer, who hands it over with the paper, and for the party once it was served.</summary>
internal sealed class ReadPlainPage(MattersDb db, SubProcedureStore procedures, IEnumerable<TrackKind> kinds)
{
    /// <param name="Sheet">Null for a paper that goes to no party of a case.</param>
    internal sealed record Answer(ReadPaper.PaperSheet? Sheet);

    public static void Map(RouteGroupBuilder papers, RouteGroupBuilder mine)
    {
        papers
            .MapGet("/{id}/plain", async (string id, ReadPlainPage read, CancellationToken ct) => await read.ReadText(await read.FindPaper(id, ct), ct))
            .Requires(Permission.ReadCases)
            .WithSummary("文书的通俗说明");
        papers
            .MapGet("/{id}/plain/docx", async (string id, ReadPlainPage read, CancellationToken ct) =>
                await read.DownloadDocx(await read.FindPaper(id, ct), ct)
            )
            .Requires(Permission.ReadCases)
            .Produces<string>(StatusCodes.Status200OK, ReadPaper.DocxType)
            .WithSummary("下载文书的通俗说明（Word）");
        mine.MapGet("/{id}/papers/{paper}/plain", async (string id, string paper, MattersDb db, ReadPlainPage read, CancellationToken ct) =>
                await read.ReadText(await PartyPapers.FindServedPaper(db, id, paper, ct), ct)
            )
            .Requires(Permission.StateDefence)
            .WithSummary("送达本企业的文书的通俗说明");
    }

    private Task<Paper?> FindPaper(string id, CancellationToken ct) => db.Set<Paper>().AsNoTracking().SingleOrDefaultAsync(paper => paper.Id == id, ct);

    private async Task<Outcome<Answer>> ReadText(Paper? paper, CancellationToken ct) =>
        paper is null ? Refusal.NotFound : new Answer(await LoadPage(paper, ct) is { } page ? ReadPaper.PaperSheet.Of(page) : null);

    private async Task<Outcome<FileContentHttpResult>> DownloadDocx(Paper? paper, CancellationToken ct) =>
        paper is not null && await LoadPage(paper, ct) is { } page
            ? TypedResults.File(PaperWriter.Write(page, PaperLook.Official, db.Now), ReadPaper.DocxType, $"{page.Title} {paper.Number}.docx")
            : Refusal.NotFound;

    private async Task<PaperContent?> LoadPage(Paper paper, CancellationToken ct)
    {
        if (await db.Set<PlainPage>().AsNoTracking().SingleOrDefaultAsync(page => page.Id == paper.Id, ct) is { } storedPage)
            return PaperContent.FromJson(storedPage.Content);
        var caseId = kinds.Any(kind => kind.Type == paper.OwnerType) ? (await procedures.Find(new(paper.OwnerType, paper.OwnerId), ct))?.CaseId : paper.OwnerId;
        return await db.Set<Case>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == caseId, ct) is { } caseFile
            ? PlainWords.BuildPage(caseFile, paper, [])
            : null;
    }
}
