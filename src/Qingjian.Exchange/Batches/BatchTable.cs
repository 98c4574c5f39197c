using Qingjian.Exchange.Forms;

namespace Qingjian.Exchange.Batches;

/// <summary>The outgoing rows of a batch in the layout that platforms read: headings in the very first row, and every cell as text.</summary>
internal sealed class BatchTable(UpwardForm form, List<List<string>> rows)
{
    public static async Task<Outcome<BatchTable>> Load(UpwardBatch batch, ExchangeDb db, CancellationToken ct)
    {
        if (batch.State is UpwardBatchState.Draft or UpwardBatchState.Dropped)
            return Refusal.Of("batch-not-sealed", "请先定稿，再下载上报文件。");
        var rows = await db.OutgoingRows(batch).Where(row => !db.CaseSeals.Any(seal => seal.ObjectId == row.MatterId)).Select(row => row.Cells).ToListAsync(ct);
        return rows.Count == batch.Count
            ? new BatchTable(batch.Form, rows)
            : Refusal.Of("batch-secret", "该批次中有事项此后列入了专案，不能再导出。如尚未上报，请作废后重新生成。");
    }

    public byte[] ToCsv(bool byCodes)
    {
        using var file = new MemoryStream();
        List<SheetColumn<List<string>>> columns =
        [
            .. form.Columns.Select((column, at) => new SheetColumn<List<string>>((byCodes ? column.Code : null) ?? column.Name, row => row[at])),
        ];
        SheetExport.WriteCsv(file, columns, rows);
        return file.ToArray();
    }

    public byte[] ToXlsx()
    {
        using var file = new MemoryStream();
        using (var book = new XlsxBook(file))
            book.Add(
                new SheetPlan("Sheet1", [.. form.Columns.Select(_ => 20.0)]) { FrozenRows = 1 },
                rows.Select(row => row.ConvertAll(cell => new SheetCell(cell)))
                    .Prepend([.. form.Columns.Select(column => new SheetCell(column.Name, CellLook.Head))])
            );
        return file.ToArray();
    }
}

internal static class LeavingRows
{
    /// <summary>The batch's attachments, each with the zero-based index of its row, in a stable order.</summary>
    public static async Task<List<(int Row, StoredFile File)>> ListAttachments(this ExchangeDb db, UpwardBatch batch, FileStore files, CancellationToken ct)
    {
        var matters = batch.Form.Partner is null ? [] : await db.OutgoingRows(batch).Select(row => row.Matter).ToListAsync(ct);
        var fileRefs = matters.SelectMany((matter, row) => (matter.Files ?? []).Select(file => (Row: row, file.Id))).ToList();
        var stored = (await files.FindNamed(fileRefs.ConvertAll(each => each.Id), ct)).ToDictionary(file => file.Id);
        return fileRefs.ConvertAll(each => (each.Row, stored[each.Id]));
    }

    /// <summary>The rows of a batch that are not held back, in their order.</summary>
    public static IQueryable<UpwardRow> OutgoingRows(this ExchangeDb db, UpwardBatch batch) =>
        db.Rows.Where(row => row.BatchId == batch.Id && row.Ordinal != null).OrderBy(row => row.Place);
}
