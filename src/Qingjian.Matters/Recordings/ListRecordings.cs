using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Routing;
using Microsoft.EntityFrameworkCore;
using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Platform.Access;
using Qingjian.Platform.Edge;
using Qingjian.Platform.Sheets;
using Qingjian.Platform.Storage;
using Qingjian.Vocabulary;

namespace Qingjian.Matters.Recordings;

/// <summary>Sealed records with what was filmed of their visits.</summary>
internal static class ListRecordings
{
    /// <param name="Id">Of the record.</param>
    /// <param name="Percent">Of the visit that the files cover.</param>
    /// <param name="Reason">The latest note of the officers.</param>
    internal sealed record Row(
        string Id,
        string Number,
        string Target,
        string Division,
        IReadOnlyList<string> Crew,
        DateTimeOffset StartedAt,
        FilmingState State,
        int Files,
        int? Percent,
        IReadOnlyList<MismatchKind> Mismatches,
        string? Reason
    );

    private static readonly Orders<Inspection> Orders = new("-startedAt")
    {
        ["startedAt"] = record => record.StartedAt,
        ["number"] = record => record.Number,
        ["target"] = record => record.Target,
    };

    private static readonly SheetColumns<Row> Columns = new()
    {
        ["target"] = new("被检查人", row => row.Target, 30),
        ["number"] = new("笔录编号", row => row.Number, 26),
        ["crew"] = new("执法人员", row => string.Join("、", row.Crew), 18),
        ["startedAt"] = new("检查开始", row => row.StartedAt, 18),
        ["state"] = new("音像记录", row => row.State.InChinese(), 18),
        ["files"] = new("文件数", row => row.Files, 8),
        ["percent"] = new("覆盖检查时间（%）", row => row.Percent, 18),
        ["mismatches"] = new("与笔录不符", row => string.Join("、", row.Mismatches.Select(kind => kind.InChinese())), 24),
        ["reason"] = new("说明", row => row.Reason, 40),
    };

    public static void Map(RouteGroupBuilder recordings)
    {
        recordings.MapGet("/", List).Requires(Duty.ReadClues);
        recordings.MapGet("/export", Export).Requires(Duty.ReadClues);
    }

    private static async Task<Ok<Page<Row>>> List([AsParameters] ListQuery query, MattersDb db, RecordingLaw law, CancellationToken stop)
    {
        var page = await Records(db, query).ToPage(query, Orders, db.FilmingTabs(), stop);
        return TypedResults.Ok(page.As(await Rows(page.Items, db, law, stop)));
    }

    private static async Task<FileStreamHttpResult> Export(
        [AsParameters] ListQuery query,
        [AsParameters] SheetRequest sheet,
        MattersDb db,
        RecordingLaw law,
        CancellationToken stop
    )
    {
        var rows = await Records(db, query).ToAllDressed(query, Orders, db.FilmingTabs(), some => Rows(some, db, law, stop), stop);
        return await sheet.Answer(
            "音像记录",
            query,
            Columns,
            rows,
            new Act("inspection.export", "inspection", "list", $"导出音像记录情况 {rows.Count} 条"),
            stop
        );
    }

    private static IQueryable<Inspection> Records(MattersDb db, ListQuery query) =>
        db.Sealed().Saying(query, record => record.Number, record => record.Target).In(query.Division).Between(query, record => record.StartedAt);

    private static async Task<List<Row>> Rows(IEnumerable<Inspection> records, MattersDb db, RecordingLaw law, CancellationToken stop)
    {
        var rows = new List<Row>();
        foreach (var some in records.Chunk(500))
        {
            var ids = some.Select(record => record.Id).ToList();
            var files = (await db.Set<Recording>().AsNoTracking().Where(file => ids.Contains(file.InspectionId)).ToListAsync(stop)).ToLookup(file =>
                file.InspectionId
            );
            var notes = (await db.Set<RecordingNote>().AsNoTracking().Where(note => ids.Contains(note.InspectionId)).ToListAsync(stop)).ToLookup(note =>
                note.InspectionId
            );
            rows.AddRange(some.Select(record => RowOf(record, [.. files[record.Id]], [.. notes[record.Id]], law.For(record).Body)));
        }
        return rows;
    }

    private static Row RowOf(Inspection record, List<Recording> files, List<RecordingNote> notes, RecordingRule rule)
    {
        var coverage = Coverage.Of(record, files, rule);
        return new(
            record.Id,
            record.Number,
            record.Target,
            record.Division,
            [.. record.Crew.Select(member => member.Name)],
            record.StartedAt,
            RecordsWithFiles.StateOf(record, files, notes),
            files.Count(file => file.WithdrawnFor is null),
            coverage.Percent,
            [.. coverage.Mismatches.Select(mismatch => mismatch.Kind).Distinct()],
            notes.MaxBy(note => note.At)?.Reason
        );
    }
}
