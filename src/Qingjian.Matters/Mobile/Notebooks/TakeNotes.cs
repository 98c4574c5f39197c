using System.Text.Unicode;
using Qingjian.Matters.Mobile.Phones;

namespace Qingjian.Matters.Mobile.Notebooks;

/// <summary>Receives a phone's notes in order and enters each in the evidence log. Sending a note twice is harmless.</summary>
internal static class TakeNotes
{
    private const int MaxNotesPerCall = 200,
        MaxNotes = 20_000;

    /// <summary>The maximum number of parts of one file.</summary>
    public const int MaxParts = 50_000;

    /// <param name="Sealed">The note's JSON, sealed for the place <c>notebook:n</c>.</param>
    internal sealed record SealedNote(int N, byte[] Sealed);

    internal sealed record Request(IReadOnlyList<SealedNote> Notes);

    internal enum Fate
    {
        Taken,

        /// <summary>An identical note has already been received.</summary>
        Have,

        /// <summary>An earlier note is missing; this note must be sent again after it.</summary>
        Held,
        Refused,
    }

    internal sealed record Reply(int N, Fate Fate, string? Reason = null);

    internal sealed record Answer(IReadOnlyList<Reply> Replies, Intake.NotebookStatus Standing);

    public static void Map(RouteGroupBuilder books) =>
        books.MapPost("/{id}/notes", Handle).Requires(Permission.RegisterClues).WithSummary("手机上传现场记录的条目");

    private static async Task<Outcome<Answer>> Handle(string id, Request request, MattersDb db, Intake intake, LiveSignals live, CancellationToken ct)
    {
        if (await intake.Find(id, ct) is not { } book)
            return Refusal.NotFound;
        if (request.Notes.Count > MaxNotesPerCall)
            return Refusal.OfField("notes-many", "notes", $"一次最多传 {MaxNotesPerCall} 条记录，请分批。");
        using var key = await intake.UnwrapKey(book, ct);
        var numbers = request.Notes.Select(note => note.N).ToList();
        var digestsByNumber = await db.Set<NotebookNote>()
            .Where(note => note.NotebookId == id && numbers.Contains(note.N))
            .ToDictionaryAsync(note => note.N, note => note.Sha256, ct);
        var files = await db.Set<NotebookFile>().Where(file => file.NotebookId == id).Select(file => file.FileId).ToHashSetAsync(ct);
        var (countBefore, audit) = (book.Count, new AuditRecord("notebook.notes", "notebook", id, ""));
        var replies = request.Notes.Select(ReceiveNote).ToList();
        if (book.Count > countBefore)
        {
            book.HeardAt = db.Now;
            await db.Commit(audit with { Title = $"{book.DescribeForInbox().Title} 传来第 {countBefore + 1} 至 {book.Count} 条记录" }, ct);
            live.Raise("notebooks");
        }
        return new Answer(replies, await intake.BuildStatus(book, await intake.BeginRecord(book, ct), ct));

        Reply ReceiveNote(SealedNote sent)
        {
            if (PhoneSeal.Open(key, sent.Sealed, $"{id}:{sent.N}") is not { } bytes || !Utf8.IsValid(bytes) || bytes.Contains((byte)0))
                return new(sent.N, Fate.Refused, "该条记录在手机中或传输中损坏。");
            var (text, digest) = (Encoding.UTF8.GetString(bytes), Convert.ToHexStringLower(SHA256.HashData(bytes)));
            if (sent.N <= book.Count)
                return digestsByNumber.GetValueOrDefault(sent.N) == digest
                    ? new(sent.N, Fate.Have)
                    : new(sent.N, Fate.Refused, "该条记录与服务器上的内容不一致。");
            if (sent.N > book.Count + 1)
                return new(sent.N, Fate.Held);
            if (book.Closed || sent.N > MaxNotes)
                return new(sent.N, Fate.Refused, book.Closed ? "该记录已经结束。" : $"一份记录最多 {MaxNotes} 条。");
            if (!text.StartsWith($"{{\"n\":{sent.N},\"prev\":\"{book.Head}\"", StringComparison.Ordinal))
                return new(sent.N, Fate.Refused, "该条记录与前一条不连续。");
            db.Add(
                new NotebookNote
                {
                    NotebookId = id,
                    N = sent.N,
                    Text = text,
                    Sha256 = digest,
                    ReceivedAt = db.Now,
                    CarriedBy = db.Caller.Is(book.PersonId) ? null : db.Caller.Name,
                }
            );
            if (FieldNote.TryParse(text)?.Exhibit is { Parts: > 0 and <= MaxParts } file && OpenNotebook.IsId(file.FileId) && files.Add(file.FileId))
                db.Add(
                    new NotebookFile
                    {
                        NotebookId = id,
                        FileId = file.FileId,
                        Sha256 = file.Sha256,
                        Parts = file.Parts,
                    }
                );
            audit.AddEvidence("evidence.add", digest, bytes.Length);
            (book.Count, book.Head, digestsByNumber[sent.N]) = (sent.N, digest, digest);
            return new(sent.N, Fate.Taken);
        }
    }
}
