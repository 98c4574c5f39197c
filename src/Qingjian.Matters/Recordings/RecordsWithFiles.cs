using System.Linq.Expressions;
using Microsoft.EntityFrameworkCore.Query;
using Qingjian.Matters.Inquiry.Inspections;

namespace Qingjian.Matters.Recordings;

internal enum FilmingState
{
    [Label("有记录仪录像", Tone.Good)]
    Filmed,

    [Label("没有录像，已说明", Tone.Paused)]
    Explained,

    [Label("没有录像，未说明", Tone.Near)]
    Missing,
}

/// <summary>Inspection records as this feature folder queries them.</summary>
internal static class RecordsWithFiles
{
    /// <summary>Each record is under exactly one tab. Only a body camera film that is not withdrawn counts as filmed.</summary>
    public static Tabs<Inspection> FilmingTabs(this MattersDb db) =>
        new()
        {
            ["filmed"] = db.HasFilmingState(FilmingState.Filmed),
            ["explained"] = db.HasFilmingState(FilmingState.Explained),
            ["missing"] = db.HasFilmingState(FilmingState.Missing),
        };

    public static Expression<Func<Inspection, bool>> HasFilmingState(this MattersDb db, FilmingState state)
    {
        var films = db.Set<Recording>().Where(file => file.Kind == RecorderKind.BodyCamera && file.Form == RecordingForm.Film && file.WithdrawnFor == null);
        var notes = db.Set<RecordingNote>().AsQueryable();
        // A film made at another time does not count for this visit.
        Expression<Func<Inspection, bool>> filmed = record =>
            films.Any(file =>
                file.InspectionId == record.Id && (file.StartedAt == null || (file.StartedAt <= record.EndedAt && file.EndedAt >= record.StartedAt))
            );
        Expression<Func<Inspection, bool, bool>> stateTest = state switch
        {
            FilmingState.Filmed => (_, isFilmed) => isFilmed,
            FilmingState.Explained => (record, isFilmed) => notes.Any(note => note.InspectionId == record.Id) && !isFilmed,
            _ => (record, isFilmed) => !isFilmed && !notes.Any(note => note.InspectionId == record.Id),
        };
        return filmed.Update(
            new ReplacingExpressionVisitor(stateTest.Parameters, [filmed.Parameters[0], filmed.Body]).Visit(stateTest.Body),
            filmed.Parameters
        );
    }

    public static FilmingState StateOf(Inspection record, IEnumerable<Recording> files, IEnumerable<RecordingNote> notes) =>
        files.Any(file =>
            file is { Kind: RecorderKind.BodyCamera, Form: RecordingForm.Film, WithdrawnFor: null }
            && !(file.StartedAt > record.EndedAt || file.EndedAt < record.StartedAt)
        )
            ? FilmingState.Filmed
        : notes.Any() ? FilmingState.Explained
        : FilmingState.Missing;

    public static IQueryable<Inspection> SealedRecords(this MattersDb db) =>
        db.Inspections.AsNoTracking().Where(record => record.State == InspectionState.Sealed);

    public static Task<Inspection?> Record(this MattersDb db, string id, CancellationToken ct) =>
        db.Inspections.AsNoTracking().FirstOrDefaultAsync(record => record.Id == id, ct);

    /// <summary>Returns why the caller cannot attach anything to this record. A sealed record still accepts attachments.</summary>
    public static Refusal? CheckMayAttach(this Inspection record, Caller caller) =>
        record.State == InspectionState.Discarded ? record.CheckOpen() : record.CheckCrewMember(caller);
}
