using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Registry.Imports;

/// <summary>Rows that are typed on a page: they begin a batch, or take the place of those that wait in a short one.</summary>
internal static class CorrectImport
{
    private const int LongestCell = 4000;

    /// <param name="BatchId">Null begins a batch.</param>
    /// <param name="Version">Of the batch as it was shown.</param>
    /// <param name="Rows">All rows as they are to be; an empty list abandons the batch.</param>
    internal sealed record Request(string? BatchId, long Version, IReadOnlyList<Row> Rows);

    /// <param name="Cells">Texts in the columns of the template.</param>
    internal sealed record Row(int Number, IReadOnlyList<string> Cells, string? Sheet = null);

    public static async Task<Outcome<ImportEndpoints.View>> Handle(
        string kind,
        Request request,
        ImportKinds kinds,
        RegistryDb db,
        CheckImport check,
        CancellationToken ct
    )
    {
        if (kinds.FindAllowed(kind) is not { } allowed)
            return Refusal.NotFound;
        if (!allowed.Try(out var importKind, out var why))
            return why.WithStatus(403);
        // The template of measurements leaves out the columns at the end that only exports have.
        var width = (await importKind.Columns(ct)).Count;
        if (importKind is IExportKind && request.Rows is [{ Cells.Count: var sent }, ..])
            width = Math.Min(width, sent);
        if (Validate(request, width) is { } refusal)
            return refusal;
        List<ImportRow> rows = [.. request.Rows.Select(row => new ImportRow(row.Number, row.Cells, row.Sheet))];
        var person = db.Caller.PersonId;
        var batch = request.BatchId is { } id
            ? await db.Imports.SingleOrDefaultAsync(b => b.Id == id && b.PersonId == person && b.Kind == kind, ct)
            : await UploadImport.AddBatch(importKind, "在页面上填写的名单", changes: false, rows, db, ct);
        if (batch is null)
            return Refusal.NotFound;
        if (request.BatchId is not null)
        {
            if (batch.Version != request.Version)
                return Refusal.ChangedByOther;
            if (await Replace(batch, rows, db, ct) is { } refused)
                return refused;
        }
        await db.Commit(
            new AuditRecord("import.correct", "import", batch.Id, rows.Count == 0 ? $"放弃{importKind.Name}" : $"修改{importKind.Name}，{rows.Count}行"),
            ct
        );
        return ImportEndpoints.View.Of(batch, importKind, await check.Run(batch, importKind, ct), [], []);
    }

    private static async Task<Refusal?> Replace(ImportBatch batch, List<ImportRow> rows, RegistryDb db, CancellationToken ct)
    {
        if (batch.WorkingUntil > db.Now)
            return Refusal.Of("import-working", "该清单正在导入，请等待其完成。");
        var parts = await db.ImportParts.Where(part => part.ImportId == batch.Id).Take(2).ToListAsync(ct);
        if (parts is not [var only])
            return parts.Count == 0
                ? Refusal.Of("import-taken", "该表格已经导入或放弃，请刷新页面。")
                : Refusal.Of("import-too-many", $"超过{ImportPart.MaxRows}行的表格请在文件中修改后重新上传。");
        // A row that was handed back as a duplicate stays one until it is changed. The meanings chosen for a row's words apply as long as those words remain.
        var mergedRows = rows.ConvertAll(row =>
            only.Rows.FirstOrDefault(oldRow => (oldRow.Number, oldRow.Sheet) == (row.Number, row.Sheet) && oldRow.Cells.SequenceEqual(row.Cells))
            ?? row with
            {
                Settled = only.Rows.FirstOrDefault(oldRow => (oldRow.Number, oldRow.Sheet) == (row.Number, row.Sheet))?.Settled,
            }
        );
        (only.Rows, only.Count) = (mergedRows, mergedRows.Count);
        if (mergedRows.Count == 0)
            db.Remove(only);
        db.Entry(batch).Property(b => b.Version).IsModified = true;
        return null;
    }

    private static Refusal? Validate(Request request, int width)
    {
        if (request is { BatchId: null, Rows.Count: 0 })
            return Refusal.Of("import-empty", "表格中尚无内容，请先添加一行。");
        if (request.Rows.Count > ImportPart.MaxRows)
            return Refusal.Of("import-too-many", $"在页面上最多填写{ImportPart.MaxRows}行，请先导入已有的行。");
        if (request.Rows.Any(row => row?.Cells.Count != width || row.Cells.Contains(null!) || row.Sheet?.Length > LongestCell))
            return Refusal.OfField("import-rows", "rows", $"每一行应有{width}格，请刷新页面后重试。");
        return request.Rows.FirstOrDefault(row => row.Cells.Any(cell => cell.Length > LongestCell)) is { } overlongRow
            ? Refusal.Of("import-cell", $"第{overlongRow.Number}行有单元格超过{LongestCell}个字，请删除该行或缩短内容。")
            : null;
    }
}
