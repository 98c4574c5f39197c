using Qingjian.Insight.Disclosure;
using Qingjian.Matters.Contract;
using Qingjian.Platform.Core.Audit;

namespace Qingjian.Insight.Credit;

/// <summary>What was sent to the credit platforms and what is due, and the file of each batch.</summary>
internal static class ReadBatches
{
    internal sealed record Row(
        string Id,
        string Division,
        string Agency,
        string FormatName,
        CreditPurpose Purpose,
        int Count,
        DateOnly? DueOn,
        DateTimeOffset OpenedAt,
        DateOnly? SentOn,
        string Receipt,
        CreditBatchState State
    );

    /// <summary>One decision of a batch, with the headings of required columns whose values are unknown.</summary>
    internal sealed record Line(string PublicationId, string Number, string Party, string Result, string? Remark, DateOnly? DueOn, IReadOnlyList<string> Gaps);

    private sealed record UploadRow(CreditEntry Entry, string? AgencyCode, string? Identity);

    public static readonly ListDefinition<CreditBatch, Row> Definition = new("信用报送", Permission.ReadPublicity, b => b.OpenedAt)
    {
        ["formatName"] = new("报送到", 29),
        ["purpose"] = new("事项", 11),
        ["count"] = new("件数", 11),
        ["state"] = new("状态"),
        ["dueOn"] = new("报送期限") { IsRunning = row => row.State is CreditBatchState.Collecting or CreditBatchState.Sealed },
        ["sentOn"] = new("报送日期") { EmptyText = "未报送" },
        ["agency"] = new("报送机关", 23),
        ["receipt"] = new("平台回执", 23),
    };

    public static void Map(RouteGroupBuilder batches)
    {
        batches.MapWorkflow(BatchStateMachine.Table, Definition);
        batches.MapGet("/{id}/entries", Entries).Requires(Permission.ReadPublicity).WithSummary("信用报送批次的条目");
        batches.MapGet("/{id}/file", Download).Requires(Permission.Publish).WithSummary("下载信用报送文件");
    }

    private static async Task<Outcome<IReadOnlyList<Line>>> Entries(
        [ById<InsightDb>] CreditBatch batch,
        InsightDb db,
        CreditFormats formats,
        ICasePublicity cases,
        IOfficers people,
        CancellationToken ct
    )
    {
        var format = formats.FindForBatch(batch, db.Today);
        var code = batch.SealedOn is null ? (await people.FindOrganisation(batch.AgencyId, ct))?.CreditCode : batch.AgencyCode;
        return (IReadOnlyList<Line>)
            [
                .. from row in await LoadUploadRows(batch, code, db, cases, ct)
                let facts = row.Entry.Facts
                select new Line(
                    row.Entry.PublicationId,
                    facts.Number,
                    facts.Party,
                    facts.Result,
                    facts.Remark,
                    row.Entry.DueOn,
                    format.ListMissingColumns(facts, code, row.Identity)
                ),
            ];
    }

    private static Task<Publication?> FindHeldPublication(CreditBatch batch, InsightDb db, CancellationToken ct)
    {
        var publicationIds = db.Set<CreditEntry>().Where(entry => entry.BatchId == batch.Id).Select(entry => entry.PublicationId);
        return db.Publications.AsNoTracking().Where(p => p.Hold != null && publicationIds.Contains(p.Id)).OrderBy(p => p.Number).FirstOrDefaultAsync(ct);
    }

    // The headings are in the first row with nothing above them, as the platforms expect: Chinese names in xlsx, column codes in csv.
    private static async Task<Outcome<FileContentHttpResult>> Download(
        [ById<InsightDb>] CreditBatch batch,
        string? format,
        InsightDb db,
        CreditFormats formats,
        ICasePublicity cases,
        AuditTrail auditTrail,
        CancellationToken ct
    )
    {
        if (batch.SealedOn is not { } day)
            return Refusal.Of("batch-not-sealed", "请先定稿，再下载报送文件。");
        if (batch is { State: CreditBatchState.Sealed, Purpose: CreditPurpose.Show } && await FindHeldPublication(batch, db, ct) is { } held)
            return Refusal.Of("decision-held", $"本批次中的{held.Number}暂停报送。{held.Hold}");
        var (fieldList, rows) = (formats.FindForBatch(batch, day), await LoadUploadRows(batch, batch.AgencyCode, db, cases, ct));
        var identities = fieldList.Columns.Any(column => column.Value == CreditValue.IdentityNumber) ? rows.Count(row => row.Identity is not null) : 0;
        if (identities > 0 && !db.Caller.May(Permission.ExportIdentities))
            return Refusal.Of("batch-identities", "该批文件含有自然人的证件号码，请由法制审核人员下载。");
        var auditTitle = $"下载{batch.FormatName}报送文件 {rows.Count} 条{(identities > 0 ? $"，含证件号码 {identities} 个" : "")}";
        await auditTrail.Record(new AuditRecord("credit-batch.export", "credit-batch", batch.Id, auditTitle), ct);

        using var file = new MemoryStream();
        var csv = string.Equals(format, "csv", StringComparison.OrdinalIgnoreCase);
        List<SheetColumn<UploadRow>> columns =
        [
            .. fieldList.Columns.Select(c => new SheetColumn<UploadRow>(csv ? c.Code : c.Name, row =>
                fieldList.GetCell(c, row.Entry.Facts, row.AgencyCode, row.Identity)
            )),
        ];
        if (csv)
            SheetExport.WriteCsv(file, columns, rows);
        else
            WriteXlsx(file, columns, rows);
        var name = string.Create(CultureInfo.InvariantCulture, $"{batch.FormatName}-{batch.Purpose.InChinese()}-{day:yyyyMMdd}.{(csv ? "csv" : "xlsx")}");
        return TypedResults.File(file.ToArray(), csv ? "text/csv; charset=utf-8" : XlsxBook.MediaType, name);
    }

    private static void WriteXlsx(Stream file, List<SheetColumn<UploadRow>> columns, List<UploadRow> rows)
    {
        using var book = new XlsxBook(file);
        book.Add(
            new SheetPlan("Sheet1", columns.ConvertAll(column => column.Width)) { FrozenRows = 1 },
            rows.Select(row => columns.ConvertAll(column => new SheetCell(column.Value(row))))
                .Prepend(columns.ConvertAll(column => new SheetCell(column.Title, CellLook.Head)))
        );
    }

    private static async Task<List<UploadRow>> LoadUploadRows(CreditBatch batch, string? agencyCode, InsightDb db, ICasePublicity cases, CancellationToken ct)
    {
        var rows = new List<UploadRow>();
        foreach (
            var entry in await db.Set<CreditEntry>().AsNoTracking().Where(e => e.BatchId == batch.Id).OrderBy(e => e.DueOn).ThenBy(e => e.Id).ToListAsync(ct)
        )
            rows.Add(new(entry, agencyCode, entry.Facts.IsOrganisation ? null : await cases.FindIdentityNumber(entry.CaseId, ct)));
        return rows;
    }
}
