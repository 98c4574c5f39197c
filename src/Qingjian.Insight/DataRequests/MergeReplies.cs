using Qingjian.Insight.Analysis;

namespace Qingjian.Insight.DataRequests;

/// <summary>The replies that the caller may see, as one table with its sums.</summary>
internal static class MergeReplies
{
    /// <param name="Cells">As last answered, also where it was sent back.</param>
    /// <param name="Counts">Whether the row's cells are included in the sums.</param>
    /// <param name="Prefilled">What the program counts now, while a reply can still be given.</param>
    internal sealed record Row(
        string Id,
        string Area,
        CanvassReplyState State,
        bool Late,
        bool Counts,
        string? AnsweredBy,
        DateTimeOffset? AnsweredAt,
        IReadOnlyList<CanvassCell> Cells,
        IReadOnlyList<CanvassCount?> Prefilled
    );

    internal sealed record Table(
        string Title,
        string Note,
        string Days,
        IReadOnlyList<CanvassColumn> Columns,
        IReadOnlyList<Row> Rows,
        IReadOnlyList<CanvassSum> Sums
    );

    public static async Task<Outcome<Table>> Read(string id, InsightDb db, Prefill prefill, CancellationToken ct) =>
        await Merge(id, db, prefill, ct) is { } table ? table : Refusal.NotFound;

    public static async Task<Outcome<FileStreamHttpResult>> Export(
        string id,
        [AsParameters] SheetRequest sheet,
        InsightDb db,
        Prefill prefill,
        CancellationToken ct
    )
    {
        if (await Merge(id, db, prefill, ct) is not { } table)
            return Refusal.NotFound;
        // A null row represents the totals.
        var columns = new SheetColumns<Row?> { ["area"] = new("地区", row => row?.Area ?? "合计") };
        foreach (var (at, column) in table.Columns.Index())
            columns[$"column{at}"] = new(
                column.Unit.Length > 0 ? $"{column.Title}（{column.Unit}）" : column.Title,
                row =>
                    row is null ? table.Sums[at].Value
                    : !row.Counts ? null
                    : row.Cells[at].Value ?? (object)row.Cells[at].Text,
                column.Kind is CanvassKind.Text ? 36 : 18
            );
        columns["state"] = new("状态", row => row is null ? null : row.State.InChinese() + (row.Late ? "（逾期）" : ""));
        columns["answeredBy"] = new("填报人", row => row?.AnsweredBy);
        columns["answeredAt"] = new("填报时间", row => row?.AnsweredAt, 20);
        columns["notes"] = new("说明", row => string.Join('；', ListNotes(table, row)), 60);
        var audit = new AuditRecord("canvass.export", "canvass", id, $"导出调度表“{table.Title}”");
        return await sheet.Answer<Row?>(table.Title, table.Days, columns, [.. table.Rows, null], audit, ct);
    }

    private static IEnumerable<string> ListNotes(Table table, Row? row) =>
        row is null
            ? table.Columns.Zip(table.Sums).Where(each => each.Second.Note.Length > 0).Select(each => $"{each.First.Title}：{each.Second.Note}")
            : table
                .Columns.Zip(row.Cells)
                .Where(each => row.Counts && each.Second.Reason.Length > 0)
                .Select(each =>
                    $"{each.First.Title}（系统数{(each.Second.Counted?.Value is { } countedValue ? AnalysisWords.FormatNumber(countedValue) : "为空")}）：{each.Second.Reason}"
                );

    private static async Task<Table?> Merge(string id, InsightDb db, Prefill prefill, CancellationToken ct)
    {
        if (await db.Set<Canvass>().AsNoTracking().FirstOrDefaultAsync(each => each.Id == id, ct) is not { } canvass)
            return null;
        var rows = new List<Row>();
        foreach (var reply in await db.Set<CanvassReply>().AsNoTracking().Where(each => each.CanvassId == id).OrderBy(each => each.Division).ToListAsync(ct))
            rows.Add(
                new(
                    reply.Id,
                    reply.Area,
                    reply.State,
                    (reply.State is CanvassReplyState.Waiting ? db.Now : reply.FirstAnsweredAt) > reply.DueAt,
                    reply.Counts,
                    reply.AnsweredBy,
                    reply.AnsweredAt,
                    reply.Cells,
                    canvass.State is CanvassState.Open ? await prefill.CountColumns(canvass, reply.Division, ct) : []
                )
            );
        return new(
            canvass.Title,
            canvass.Note,
            new AnalysisDays(canvass.FromDay, canvass.ToDay, canvass.ToDay).Describe(),
            canvass.Columns,
            rows,
            [.. canvass.Columns.Select((column, at) => CanvassSum.Of(column, rows.ConvertAll(row => row.Counts ? row.Cells[at] : null)))]
        );
    }
}
