using Qingjian.Matters.Inquiry.Inspections;

namespace Qingjian.Matters.Recordings;

/// <summary>Joins the parts of a recorder's file, examines it and attaches it to the record. A repeated request returns the same answer and changes
/// nothing.</summary>
internal static class AddRecording
{
    /// <param name="Sha256">Of the whole file, lower-case hexadecimal.</param>
    /// <param name="Name">As the recorder named it.</param>
    /// <param name="Parts">How many were sent.</param>
    internal sealed record Request(string Sha256, string Name, int Parts, RecorderKind Kind);

    internal sealed record Answer(string Id);

    private static Refusal PartsMissing => Refusal.Of("recording-incomplete", "文件尚未传完。请重新选择该文件，系统将继续上传。");

    public static void Map(RouteGroupBuilder routes) => routes.MapPost("/", Handle).Requires(Permission.Inspect).WithSummary("给笔录添加音像记录");

    public static Task<Recording?> FindDuplicate(MattersDb db, string record, string sha256, CancellationToken ct) =>
        db.Set<Recording>().AsNoTracking().FirstOrDefaultAsync(file => file.InspectionId == record && file.Sha256 == sha256 && file.WithdrawnFor == null, ct);

    // Joining gigabytes may take longer than a proxy's timeout, so it is never cancelled, and a repeated request finds it done.
    private static async Task<Outcome<Answer>> Handle(string id, Request request, MattersDb db, FileParts parts, FileStore files)
    {
        var ct = CancellationToken.None;
        if (await db.Record(id, ct) is not { } record)
            return Refusal.NotFound;
        if (record.CheckMayAttach(db.Caller) is { } refusal)
            return refusal;
        if (SendRecordingPart.GetUploadKey(id, db.Caller, request.Sha256) is not { } upload || request.Parts is < 1 or > SendRecordingPart.MaxParts)
            return SendRecordingPart.InvalidPartRefusal;
        if (await FindDuplicate(db, id, request.Sha256, ct) is { } existing)
            return new Answer(existing.Id);
        if (Enumerable.Range(0, request.Parts).Except(parts.ListParts(upload)).Any())
            return PartsMissing;

        var joined = await JoinParts(parts.Open(upload, request.Parts), request, record.Division, files);
        if (await FindDuplicate(db, id, request.Sha256, ct) is { } addedMeanwhile)
            return new Answer(addedMeanwhile.Id);
        if (!joined.Try(out var file, out var why) || !files.Examine(file).Try(out var facts, out why) || !DetectForm(file, facts).Try(out var form, out why))
        {
            parts.Delete(upload);
            return why;
        }
        var recording = BuildRecording(record, request.Kind, file, facts, form, db);
        db.Add(recording);
        await db.Commit(
            new AuditRecord("inspection.recording", "inspection", id, $"笔录 {record.Number} 附入{request.Kind.InChinese()}文件 {file.Name}")
                .AddEvidence("evidence.add", file.Sha256, file.Size, file.Sm3)
                .AddEvidence("evidence.add", recording),
            ct
        );
        parts.Delete(upload);
        return new Answer(recording.Id);
    }

    private static async Task<Outcome<StoredFile>> JoinParts(Stream parts, Request request, string division, FileStore files)
    {
        try
        {
            await using (parts)
                return await files.SaveEvidence(parts, request.Name, division, request.Sha256, CancellationToken.None);
        }
        catch (IOException gone) when (gone is FileNotFoundException or DirectoryNotFoundException)
        {
            // The same request, sent before, has just finished.
            return PartsMissing;
        }
    }

    private static Outcome<RecordingForm> DetectForm(StoredFile file, MediaFacts facts) =>
        facts switch
        {
            { Codec: null, Length: null } => Refusal.Of("recording-kind", "该文件不是录像、录音或照片。请选择执法记录仪或无人机导出的文件。"),
            { Length: null } => RecordingForm.Still,
            { Width: null } when file.Type != "video/mp2t" => RecordingForm.Sound,
            _ => RecordingForm.Film,
        };

    private static Recording BuildRecording(Inspection record, RecorderKind kind, StoredFile file, MediaFacts facts, RecordingForm form, MattersDb db)
    {
        var start = RecorderWords.InferStart(facts, file.Name, record.StartedAt, record.EndedAt ?? db.Now);
        var device = RecorderWords.InferDevice(facts, file.Name);
        return new Recording
        {
            Id = NewId.Make(),
            InspectionId = record.Id,
            Division = record.Division,
            Kind = kind,
            FileId = file.Id,
            Sha256 = file.Sha256,
            Name = file.Name,
            Type = file.Type,
            Size = file.Size,
            Form = form,
            Codec = facts.Codec,
            Milliseconds = (long)(facts.Length?.TotalMilliseconds ?? 0),
            StartedAt = start?.At,
            StartFrom = start?.From,
            NamedAt = RecorderWords.ParseTimeInName(file.Name),
            Device = device?.Name,
            DeviceFrom = device?.From,
            Longitude = facts.Longitude,
            Latitude = facts.Latitude,
            AddedByName = db.Caller.Name,
            AddedAt = db.Now,
        };
    }
}
