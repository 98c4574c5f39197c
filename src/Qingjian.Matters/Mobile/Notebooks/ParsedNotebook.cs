using System.Text.Json.Nodes;
using Qingjian.Judgement.Forms;
using Qingjian.Matters.Inquiry.Inspections;

namespace Qingjian.Matters.Mobile.Notebooks;

/// <summary>The content of a notebook, obtained by reading its notes from first to last.</summary>
internal sealed class ParsedNotebook
{
    public ParsedNotebook(Notebook book, IReadOnlyList<NotebookNote> rows, IReadOnlyList<NotebookFile> files)
    {
        (Book, Rows, Files) = (book, rows, files.ToDictionary(file => file.FileId));
        Notes = [.. rows.Select(row => FieldNote.TryParse(row.Text)).OfType<FieldNote>()];
        if (Notes.LastOrDefault(note => note.Read is not null)?.Read is { } text)
            (SheetText, Sheet) = (text, TryDeserialise(() => SignedSheet.Read(text)));
    }

    public Notebook Book { get; }
    public IReadOnlyList<NotebookNote> Rows { get; }
    public IReadOnlyDictionary<string, NotebookFile> Files { get; }

    /// <summary>The notes that can be parsed.</summary>
    public IReadOnlyList<FieldNote> Notes { get; }

    /// <summary>The last sheet that was read to its end.</summary>
    public SignedSheet? Sheet { get; }
    public string? SheetText { get; }

    public FieldNote? Arrival => Notes.FirstOrDefault(note => note.Arrival is not null);

    public FieldNote.SightingDetails? Sighted => Notes.LastOrDefault(note => note.Sighted is not null)?.Sighted;

    /// <summary>Why the officer gave the visit up; null when he did not.</summary>
    public string? Abandoned => Notes is [.., { Abandoned: { Length: > 0 } reason }] ? reason : null;

    /// <summary>The checklist that the server handed out; null where there was none, or the phone brings back another.</summary>
    public FormDefinition? Form =>
        Arrival?.Arrival!.Form is { } text && RecordText.Digest(text) == Book.Sent.FormSha256
            ? TryDeserialise(() => JsonSerializer.Deserialize<FormDefinition>(text, SignedSheet.ReadOptions))
            : null;

    /// <summary>The last answer to each question.</summary>
    public IReadOnlyList<FormAnswer> Answers =>
        [.. Notes.Select(note => note.Answer).OfType<FormAnswer>().GroupBy(each => each.ItemId).Select(each => each.Last())];

    /// <summary>The notes that announce photos, films, sound and papers.</summary>
    public IEnumerable<FieldNote> Exhibits =>
        Notes
            .Where(note => note.Exhibit is { Medium: not ExhibitMedium.Signature } exhibit && Files.ContainsKey(exhibit.FileId))
            .DistinctBy(note => note.Exhibit!.FileId);

    /// <summary>The last signature of each signer on the last sheet.</summary>
    public IEnumerable<FieldNote> Signatures
    {
        get
        {
            var digest = SheetText is null ? null : RecordText.Digest(SheetText);
            return Notes
                .Where(note => note.Signed is { } signed && signed.Sheet == digest)
                .GroupBy(note => Signature.SignerKey(note.Signed!.Role, note.Signed.PersonId, note.Signed.Name))
                .Select(each => each.Last());
        }
    }

    public FieldNote.ExhibitCaption? FindCaption(string fileId) => Notes.LastOrDefault(note => note.Caption?.FileId == fileId)?.Caption;

    /// <summary>The content as far as it was written.</summary>
    public RecordContent BuildContent()
    {
        var fields = new JsonObject();
        foreach (var (name, value) in Notes.SelectMany(note => note.Write ?? []))
            fields[name] = value?.DeepClone();
        return (TryDeserialise(() => fields.Deserialize<RecordContent>(SignedSheet.ReadOptions)) ?? new()) with { Answers = Answers };
    }

    /// <summary>For <see cref="ArriveByPhone"/>; null until the first note is here.</summary>
    public ArriveByPhone.Arrival? AsArrival() =>
        Arrival is { } first ? new(Book.Id, first.At, Book.Sent.Crew, Book.Sent.VisitOn, Form is { } form ? (form, Book.Sent.ChecklistSha256!) : null) : null;

    /// <summary>Converts the listed exhibits that are photos or films and have arrived into the record's photos, in the same order.</summary>
    public List<InspectionPhoto> BuildPhotos(Inspection record, IEnumerable<SignedSheet.Exhibit> listed, DateTimeOffset now) =>
        [
            .. listed
                .Join(Exhibits, each => each.FileId, note => note.Exhibit!.FileId, (each, note) => (Said: each, Note: note, File: Files[each.FileId]))
                .Where(each => each.Note.Exhibit!.Medium is ExhibitMedium.Photo or ExhibitMedium.Film && each.File.StoredId is not null)
                .Select(
                    (each, at) =>
                        new InspectionPhoto
                        {
                            Id = NewId.Make(),
                            InspectionId = record.Id,
                            Division = record.Division,
                            FileId = each.File.StoredId!,
                            ShownFileId = each.File.ShownId,
                            Sha256 = each.File.Sha256,
                            Name = each.Note.Exhibit!.Name,
                            Subject = each.Said.Subject,
                            Proves = each.Said.Proves,
                            Place = each.Said.Place,
                            Longitude = each.Note.Fix?.Longitude,
                            Latitude = each.Note.Fix?.Latitude,
                            Accuracy = each.Note.Fix?.Accuracy,
                            TakenAt = each.Note.At,
                            TakenBy = Book.PersonId,
                            TakenByName = Book.PersonName,
                            ItemId = each.Note.Exhibit.ItemId,
                            AddedAt = now.AddMilliseconds(at),
                        }
                ),
        ];

    public static async Task<ParsedNotebook> Load(MattersDb db, Notebook book, CancellationToken ct) =>
        new(
            book,
            await db.Set<NotebookNote>().AsNoTracking().Where(note => note.NotebookId == book.Id).OrderBy(note => note.N).ToListAsync(ct),
            await db.Set<NotebookFile>().AsNoTracking().Where(file => file.NotebookId == book.Id).ToListAsync(ct)
        );

    private static T? TryDeserialise<T>(Func<T?> read)
        where T : class
    {
        try
        {
            return read();
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
