using Qingjian.Cases.PaperChecks.Files;
using Qingjian.Judgement.Proofreading;

namespace Qingjian.Cases.PaperChecks;

/// <summary>Reads an uploaded or pasted paper, checks it and stores the result.</summary>
internal sealed class BeginPaperCheck(MattersDb db, SecondReader reader, LiveSignals live)
{
    public const int MaxInBatch = 500;
    private const int MaxBatchNameLength = 80;

    /// <param name="ScanName">The name of the scan from which the browser recognised the text.</param>
    internal sealed record Pasted(
        [FormField("文书全文", MaxLength = SecondReader.MaxLength, Hint = "从标题到落款日期，一次一份")] string Text,
        string? ScanName = null
    );

    /// <param name="Unread">Why a file of a batch could not be read.</param>
    internal sealed record Begun(string Id, string? Unread);

    public async Task<Outcome<Begun>> BeginFromText(Pasted request, CancellationToken ct) =>
        FormFields.Validate(request, db.Today) is { } fault ? fault : await CheckAndStore(NameText(request), batch: null, request.Text, ct);

    private static string NameText(Pasted request) =>
        UserInput.Optional(request.ScanName) is { } name
            ? $"{SecondReader.MaskIdentityNumbers(SentName.Sanitise(name, MaxBatchNameLength))}（扫描件识别）"
            : "粘贴的文书";

    /// <param name="batch">Where it is given, a file that cannot be read gets a row that says why, instead of a refusal.</param>
    public async Task<Outcome<Begun>> BeginFromFile(IFormFile file, string? batch, CancellationToken ct)
    {
        batch = UserInput.Optional(batch) is { } named ? SentName.Sanitise(named, MaxBatchNameLength) : null;
        if (batch is not null && await PaperCheck.VisibleToCaller(db).CountAsync(check => check.Batch == batch, ct) >= MaxInBatch)
            return Refusal.Of("paper-batch-full", $"一批最多核查{MaxInBatch}份文书。请将其余的另作一批上传。");
        var name = SecondReader.MaskIdentityNumbers(SentName.Sanitise(file.FileName));
        if (file.Length > PaperFileText.MaxBytes)
            return await CheckAndStore(name, batch, PaperFileText.TooLarge, ct);
        var bytes = new byte[file.Length];
        await using (var content = file.OpenReadStream())
            await content.ReadExactlyAsync(bytes, ct);
        return await CheckAndStore(name, batch, PaperFileText.Read(bytes), ct);
    }

    private async Task<Outcome<Begun>> CheckAndStore(string name, string? batch, Outcome<string> content, CancellationToken ct)
    {
        var text = content.Fault() is null ? ToStorableText(content.Result()) : "";
        var read = content.Fault() ?? reader.Read(text);
        if (!read.Try(out var reading, out var why) && batch is null)
            return why;
        var check = new PaperCheck
        {
            Id = NewId.Make(),
            Division = db.Caller.DivisionCode,
            Name = name,
            Batch = batch,
            UploaderId = db.Caller.PersonId,
            UploaderName = db.Caller.Name,
            UploadedAt = db.Now,
            Text = why is null ? text : "",
            Unread = why?.Message,
        };
        if (why is null)
            check.SetReport(reading, reader.Check(text, reading, check.Division, db.Today));
        db.Add(check);
        await db.Commit(new AuditRecord("paper-check.begin", PaperCheck.Type, check.Id, $"核查文书 {check.Number}".TrimEnd()), ct);
        live.Raise("paper-checks");
        return new Begun(check.Id, check.Unread);
    }

    // Findings refer to the text by position, so the database must return it character for character. Word joiners only control line breaking.
    private static string ToStorableText(string text) =>
        XmlText.Sanitise(string.Concat(text.ReplaceLineEndings("\n").Where(character => character is not ('\u2060' or '\u200B' or '\uFEFF')))).Trim('\n');
}
