using Qingjian.Exchange.Receipts;
using Qingjian.Platform.Core.Audit;

namespace Qingjian.Exchange.Parcels;

/// <summary>The parcels that came, what each holds, and the receipt for its sender.</summary>
internal static class ReadParcels
{
    internal sealed record Row(
        string Id,
        string Sender,
        string FormName,
        string Subject,
        int Number,
        string Batch,
        int Count,
        string Sha256,
        DateTimeOffset PackedAt,
        DateTimeOffset ReceivedAt,
        ParcelState State
    );

    /// <param name="Imports">Its rows can be taken into the register of sources.</param>
    /// <param name="OfPartner">Its rows are clues and results, which were entered in the register automatically.</param>
    internal sealed record Contents(IReadOnlyList<string> Headings, bool Imports, Page<ParcelRow> Rows, bool OfPartner);

    public static readonly ListDefinition<Parcel, Row> Definition = new("交换包", Permission.ReadReports, one => one.ReceivedAt)
    {
        ["sender"] = new("发送方", 29),
        ["formName"] = new("报表", 31),
        ["number"] = new("序号"),
        ["count"] = new("条数"),
        ["state"] = new("状态"),
        ["receivedAt"] = new("接收时间"),
    };

    public static async Task<Outcome<Contents>> ListRows(string id, [AsParameters] ListQuery query, ExchangeDb db, ParcelRows reader, CancellationToken ct)
    {
        if (await Find(id, db, ct) is not { } parcel)
            return Refusal.NotFound;
        if (!(await reader.ReadTable(parcel, ct)).Try(out var table, out var why))
            return why;
        var counts = table.Rows.CountBy(TabOf).ToDictionary();
        var rows = table.Rows.FindAll(row => string.IsNullOrEmpty(query.State) || TabOf(row) == query.State);
        return new Contents(table.Headings, table.Imports, rows.ToPage(query, counts), table.Manifest.To is not null);

        static string TabOf(ParcelRow row) => JsonNamingPolicy.CamelCase.ConvertName(row.State.ToString());
    }

    /// <summary>Its table as it came, for the import or for another program.</summary>
    public static async Task<Outcome<FileContentHttpResult>> Table(string id, ExchangeDb db, ParcelRows reader, AuditTrail auditTrail, CancellationToken ct)
    {
        if (await Find(id, db, ct) is not { } parcel)
            return Refusal.NotFound;
        if (!(await reader.ReadTable(parcel, ct)).Try(out var table, out var why))
            return why;
        // Later parcels may have changed the same sources since.
        if (table.Imports && parcel.State == ParcelState.Finished)
            return Refusal.Of("parcel-finished", "该交换包已经办结，不能再导入。请发送方重新报送需更改的污染源。");
        var rows = table.Imports ? table.Rows.FindAll(row => row.State == ParcelRowState.Waiting) : table.Rows;
        await auditTrail.Record(new AuditRecord("parcel.export", "parcel", id, $"取出交换包的表格 {rows.Count} 条"), ct);
        using var file = new MemoryStream();
        SheetExport.WriteCsv(file, [.. table.Headings.Select((heading, at) => new SheetColumn<ParcelRow>(heading, row => row.Cells[at]))], rows);
        return TypedResults.File(file.ToArray(), "text/csv; charset=utf-8", $"{parcel.Sender}-{parcel.FormName}-第{parcel.Number}号.csv");
    }

    /// <summary>Builds the receipt for the sender, leaving out rows that still wait for the import.</summary>
    public static async Task<Outcome<FileContentHttpResult>> DownloadReceipt(
        string id,
        ExchangeDb db,
        ParcelRows reader,
        AuditTrail auditTrail,
        CancellationToken ct
    )
    {
        if (await Find(id, db, ct) is not { } parcel)
            return Refusal.NotFound;
        if (!(await reader.ReadTable(parcel, ct)).Try(out var table, out var why))
            return why;
        var (settled, keyColumn) = (table.Rows.FindAll(row => row.State != ParcelRowState.Waiting), table.Headings.IndexOf(table.Manifest.KnownBy));
        if (settled.Count == 0)
            return Refusal.Of("parcel-waiting", "该交换包尚未导入，请导入后再出回执。");
        await auditTrail.Record(new AuditRecord("parcel.export", "parcel", id, $"出具交换包的回执 {settled.Count} 条"), ct);
        SheetColumn<ParcelRow>[] columns =
        [
            new(ImportReceipts.Form, _ => parcel.FormName),
            new(ImportReceipts.Batch, _ => parcel.Batch),
            new(table.Manifest.KnownBy, row => row.Cells.ElementAtOrDefault(keyColumn)),
            new(ImportReceipts.Result, row => row.State == ParcelRowState.Accepted ? ImportReceipts.Accepted : ImportReceipts.Refused),
            new(ImportReceipts.Reason, row => row.Reason),
        ];
        using var file = new MemoryStream();
        SheetExport.WriteCsv(file, columns, settled);
        return TypedResults.File(file.ToArray(), "text/csv; charset=utf-8", $"回执-{parcel.Sender}-{parcel.FormName}-第{parcel.Number}号.csv");
    }

    private static Task<Parcel?> Find(string id, ExchangeDb db, CancellationToken ct) =>
        db.Parcels.AsNoTracking().SingleOrDefaultAsync(one => one.Id == id, ct);
}
