namespace Qingjian.Matters.Recordings;

/// <summary>The recordings attached to one record, and how well they agree with it.</summary>
internal static class ReadRecordings
{
    /// <param name="StartedAt">The start of the visit, according to the record.</param>
    /// <param name="DueAt">When the files have to be stored; null while the visit has no end.</param>
    /// <param name="Placed">Whether the record has coordinates to compare the files with.</param>
    /// <param name="Document">Where the rule comes from.</param>
    /// <param name="Trust">text, second-hand or memory.</param>
    internal sealed record View(
        FilmingState State,
        DateTimeOffset StartedAt,
        DateTimeOffset? EndedAt,
        DateTimeOffset? DueAt,
        bool Placed,
        bool MayAdd,
        IReadOnlyList<RecordingView> Files,
        IReadOnlyList<NoteView> Notes,
        Coverage Coverage,
        RecordingRule Rule,
        string Document,
        string Trust
    );

    /// <summary>What readers see of a <see cref="Recording"/>.</summary>
    internal sealed record RecordingView(
        string Id,
        string InspectionId,
        RecorderKind Kind,
        string FileId,
        string Sha256,
        string Name,
        string Type,
        long Size,
        RecordingForm Form,
        string? Codec,
        long Milliseconds,
        DateTimeOffset? StartedAt,
        DateTimeOffset? EndedAt,
        RecordingSource? StartFrom,
        DateTimeOffset? NamedAt,
        string? Device,
        RecordingSource? DeviceFrom,
        double? Longitude,
        double? Latitude,
        string? TypedPlace,
        string AddedByName,
        DateTimeOffset AddedAt,
        string? WithdrawnFor,
        long Version
    )
    {
        public static RecordingView Of(Recording r) =>
            new(
                r.Id,
                r.InspectionId,
                r.Kind,
                r.FileId,
                r.Sha256,
                r.Name,
                r.Type,
                r.Size,
                r.Form,
                r.Codec,
                r.Milliseconds,
                r.StartedAt,
                r.EndedAt,
                r.StartFrom,
                r.NamedAt,
                r.Device,
                r.DeviceFrom,
                r.Longitude,
                r.Latitude,
                r.TypedPlace,
                r.AddedByName,
                r.AddedAt,
                r.WithdrawnFor,
                r.Version
            );
    }

    internal sealed record NoteView(string Id, string Reason, string ByName, DateTimeOffset At);

    public static void Map(RouteGroupBuilder routes) => routes.MapGet("/", Handle).Requires(Permission.ReadClues).WithSummary("笔录的音像记录");

    private static async Task<Outcome<View>> Handle(string id, MattersDb db, RecordingLaw law, CancellationToken ct)
    {
        if (await db.Record(id, ct) is not { } record)
            return Refusal.NotFound;
        var files = await db.Set<Recording>().AsNoTracking().Where(file => file.InspectionId == id).ToListAsync(ct);
        var notes = await db.Set<RecordingNote>().AsNoTracking().Where(note => note.InspectionId == id).OrderBy(note => note.At).ToListAsync(ct);
        var rule = law.GetVersionFor(record);
        return new View(
            RecordsWithFiles.StateOf(record, files, notes),
            record.StartedAt,
            record.EndedAt,
            law.CalculateDue(record),
            record.Content.Longitude is not null,
            db.Caller.May(Permission.Inspect) && record.CheckMayAttach(db.Caller) is null,
            [.. files.OrderBy(file => file.WithdrawnFor is not null).ThenBy(file => file.StartedAt).ThenBy(file => file.AddedAt).Select(RecordingView.Of)],
            notes.ConvertAll(note => new NoteView(note.Id, note.Reason, note.ByName, note.At)),
            Coverage.Of(record, files, rule.Body),
            rule.Body,
            rule.Document,
            rule.Trust
        );
    }
}
