using Qingjian.Matters.Mobile.Phones;
using Qingjian.Matters.Mobile.Sightings;
using Qingjian.Platform.Files.EvidenceLog;

namespace Qingjian.Matters.Mobile.Notebooks;

/// <summary>A phone confirms that it has sent all its notes. It repeats the call until every file has arrived and it has the receipt, which is the same each
/// time.</summary>
internal static class SubmitNotebook
{
    /// <param name="Last">SHA-256 of the last note, which through the chain covers all notes and all files.</param>
    internal sealed record Request(int Notes, string Last);

    /// <param name="Missing">Ids of files that are not here yet.</param>
    /// <param name="Receipt">Null while something is missing, and briefly until the evidence log has the entry.</param>
    internal sealed record Answer(Intake.NotebookStatus Standing, IReadOnlyList<string> Missing, Receipt? Receipt);

    /// <param name="LogIndex">Place of the last note in the evidence log.</param>
    /// <param name="Signature">The installation's signature on <c>qingjian-receipt</c>, notebook, last, index and the time in Unix milliseconds, joined by line
    /// feeds.</param>
    internal sealed record Receipt(string NotebookId, string Last, long LogIndex, DateTimeOffset At, string Signature);

    public static void Map(RouteGroupBuilder books) =>
        books.MapPut("/{id}/submission", Handle).Requires(Permission.RegisterClues).WithSummary("手机提交现场记录");

    private static async Task<Outcome<Answer>> Handle(
        string id,
        Request request,
        MattersDb db,
        Intake intake,
        Workflow<Notebook> workflow,
        SettleSighting settling,
        LogPlaces log,
        InstallationKeys keys,
        CancellationToken ct
    )
    {
        if (await intake.Find(id, ct) is not { } book)
            return Refusal.NotFound;
        if (request.Notes != book.Count || request.Last != book.Head || book.Count == 0)
            return Refusal
                .Of(
                    "notebook-differs",
                    $"手机上有 {request.Notes} 条记录（末条 {request.Last}），服务器上是 {book.Count} 条（末条 {book.Head}）。请全部上传后再提交。"
                )
                .WithStatus(StatusCodes.Status409Conflict);
        // The receipt covers the chain of notes, and a remnant is not part of that chain.
        var missing = await db.Set<NotebookFile>()
            .Where(file => file.NotebookId == id && file.StoredId == null && file.Remnant == null)
            .Select(file => file.FileId)
            .ToListAsync(ct);
        var hindrance = await intake.BeginRecord(book, ct, ended: true);
        if (missing.Count > 0 && !book.Closed)
            await workflow.Run<CloseNotebook, CloseNotebook.Closing>(book, new(), ct);
        if (missing.Count == 0 && book.CompleteAt is null && await workflow.Run<FileNotebook, FileNotebook.Whole>(book, new(hindrance), ct) is { } why)
        {
            book = (await intake.Find(id, ct))!;
            await workflow.Run<ParkNotebook, ParkNotebook.ParkReason>(book, new(why.Message), ct);
        }

        if (book.State == NotebookState.Unapproved)
        {
            // A head may have decided while this call ran.
            db.ChangeTracker.Clear();
            await settling.HandleEvent(new(id), ct);
            book = (await intake.Find(id, ct))!;
        }

        Receipt? receipt = null;
        if (book.CompleteAt is { } complete && await log.FindIndex(id, book.Head, ct) is { } index)
        {
            var at = complete.ToUnixTimeMilliseconds();
            receipt = new(
                id,
                book.Head,
                index,
                DateTimeOffset.FromUnixTimeMilliseconds(at),
                (await keys.Get(ct)).Sign($"qingjian-receipt\n{id}\n{book.Head}\n{index}\n{at}")
            );
        }
        return new Answer(await intake.BuildStatus(book, book.CompleteAt is null ? hindrance : null, ct), missing, receipt);
    }
}
