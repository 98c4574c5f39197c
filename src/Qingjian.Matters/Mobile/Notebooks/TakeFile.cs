using Qingjian.Matters.Mobile.Phones;

namespace Qingjian.Matters.Mobile.Notebooks;

/// <summary>Receives a file that a note announced, part by part and in any order, and confirms it when the whole file has the hash that the phone
/// computed.</summary>
internal static class TakeFile
{
    /// <summary>Bytes of a part before it is sealed.</summary>
    public const int PartSize = 4 << 20;

    /// <param name="Have">Parts that are on the disk.</param>
    /// <param name="Sha256">Of the stored file; null until it is whole.</param>
    internal sealed record Progress(IReadOnlyList<int> Have, string? Sha256);

    public static void Map(RouteGroupBuilder books)
    {
        books.MapPut("/{id}/files/{file}/parts/{index}", ReceivePart).Requires(Permission.RegisterClues).WithSummary("上传现场记录文件的一个分片");
        books.MapPut("/{id}/files/{file}", JoinParts).Requires(Permission.RegisterClues).WithSummary("手机登记现场记录的文件并查询上传进度");
    }

    private static async Task<(Notebook Book, NotebookFile File)?> Find(string id, string file, MattersDb db, Intake intake, CancellationToken ct) =>
        await intake.Find(id, ct) is { } book
        && await db.Set<NotebookFile>().FirstOrDefaultAsync(each => each.NotebookId == id && each.FileId == file, ct) is { } row
            ? (book, row)
            : null;

    private static async Task<Refusal?> ReceivePart(
        string id,
        string file,
        int index,
        HttpRequest request,
        MattersDb db,
        Intake intake,
        FileParts parts,
        CancellationToken ct
    )
    {
        if (await Find(id, file, db, intake, ct) is not var (book, row) || index < 0 || index >= row.Parts)
            return Refusal.NotFound;
        if (row.StoredId is not null)
            return null;
        var sealedBytes = new byte[Math.Min(request.ContentLength ?? long.MaxValue, PartSize + PhoneSeal.Overhead)];
        var length = await request.Body.ReadAtLeastAsync(sealedBytes, sealedBytes.Length, throwOnEndOfStream: false, ct);
        using var key = await intake.UnwrapKey(book, ct);
        if (PhoneSeal.Open(key, sealedBytes.AsSpan(0, length), $"{id}:{file}:{index}") is not { } bytes)
            return Refusal.Of("part-damaged", "该文件分段在手机中或传输中损坏，请重新上传。");
        await parts.Put(id + file, index, bytes, ct);
        return null;
    }

    // Called before the first part and after the last. It runs to completion even if the connection drops, so that a film need not be read a second time.
    [Signals("notebooks")]
    private static async Task<Outcome<Progress>> JoinParts(
        string id,
        string file,
        MattersDb db,
        Intake intake,
        FileParts parts,
        FileStore store,
        MarkedCopies copies
    )
    {
        var ct = CancellationToken.None;
        if (await Find(id, file, db, intake, ct) is not var (book, row))
            return Refusal.NotFound;
        if (row.StoredId is not null)
            return new Progress([], row.Sha256);
        if (parts.ListParts(id + file) is var storedParts && storedParts.Count < row.Parts)
            return new Progress(storedParts, Sha256: null);

        var notes = await db.Set<NotebookNote>().Where(each => each.NotebookId == id).OrderBy(each => each.N).Select(each => each.Text).ToListAsync(ct);
        var note = row.Remnant is null
            ? notes.Where(text => text.Contains(file, StringComparison.Ordinal)).Select(FieldNote.TryParse).First(each => each?.Exhibit?.FileId == file)
            : null;
        var (name, medium) = note?.Exhibit is { } taken ? (taken.Name, taken.Medium) : (row.Remnant!.Name, row.Remnant.Medium);
        Outcome<StoredFile> storeResult;
        await using (var content = parts.Open(id + file, row.Parts))
            storeResult = await store.SaveEvidence(content, name, book.Division, note?.Exhibit!.Sha256, ct);
        if (!storeResult.Try(out var stored, out var why))
        {
            if (why.Code == "file-digest")
                parts.Delete(id + file);
            return why;
        }
        (row.StoredId, row.Sha256, row.ReceivedAt) = (stored.Id, note is null ? stored.Sha256 : row.Sha256, db.Now);
        if (!store.Examine(stored).Try(out _, out var unreadable))
            row.Fault = unreadable.Message;
        else if (
            note is not null
            && medium == ExhibitMedium.Photo
            && (await copies.SaveMarkedCopy(stored, BuildWatermarkLines(book, note), stored.Division, ct)).Try(out var copy, out _)
        )
            row.ShownId = copy.Id;
        await db.Commit(new AuditRecord("notebook.file", "notebook", id, $"{book.DescribeForInbox().Title} 传来{medium.InChinese()} {stored.Name}"), ct);
        parts.Delete(id + file);
        return new Progress([], stored.Sha256);
    }

    private static string[] BuildWatermarkLines(Notebook book, FieldNote note) =>
        [
            $"{BeijingTime.ClockOf(note.At):yyyy-MM-dd HH:mm:ss}　拍摄人 {book.PersonName}",
            book.Target,
            note.Fix is { } fix
                ? string.Create(CultureInfo.InvariantCulture, $"东经 {fix.Longitude:0.00000}　北纬 {fix.Latitude:0.00000}　误差 {fix.Accuracy:0} 米")
                : "无定位",
        ];
}
