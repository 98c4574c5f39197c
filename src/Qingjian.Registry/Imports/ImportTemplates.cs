using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Registry.Imports;

/// <summary>The template of a kind: empty, or with the faulty rows of a batch.</summary>
internal static class ImportTemplates
{
    public static async Task<Outcome<FileStreamHttpResult>> DownloadEmpty(string kind, ImportKinds kinds, CancellationToken ct)
    {
        if (kinds.FindAllowed(kind) is not { } allowed)
            return Refusal.NotFound;
        if (!allowed.Try(out var importKind, out var refusal))
            return refusal.WithStatus(403);
        var file = TemporaryFile.Open();
        SheetTemplate.Write(file, importKind.Name, [.. (await importKind.Columns(ct)).Where(column => !column.Rare)]);
        file.Position = 0;
        return TypedResults.File(file, XlsxBook.MediaType, $"{importKind.Name}导入模板.xlsx");
    }

    public static async Task<Outcome<FileStreamHttpResult>> DownloadFaulty(string id, ImportKinds kinds, RegistryDb db, CheckImport check, CancellationToken ct)
    {
        if (await ImportBatch.FindOwn(id, db, ct) is not { } batch || kinds.FindByKey(batch.Kind) is not { } kind)
            return Refusal.NotFound;
        var columns = await check.LoadColumns(batch, kind, ct);
        var rows = new List<CheckedRow>();
        await foreach (var row in check.CheckRows(batch, kind, columns, ct))
            if (!row.IsGood)
                rows.Add(row);
        var shownColumns = columns
            .Index()
            .Where(each => !each.Item.Rare || rows.Exists(row => row.Row.Cells.ElementAtOrDefault(each.Index) is { Length: > 0 }))
            .ToList();
        var file = TemporaryFile.Open();
        // The faults are written in a last column of the template itself, so the same file can be uploaded again once it is corrected.
        SheetTemplate.Write(
            file,
            kind.Name,
            [.. shownColumns.Select(each => each.Item), new TemplateColumn(Headings.FaultsHeading, "此列只供查看，上传时不读取。", Width: 60)],
            rows.Select(
                IReadOnlyList<SheetCell> (row) =>
                    [
                        .. shownColumns.Select(each => new SheetCell(
                            row.Row.Cells.ElementAtOrDefault(each.Index) ?? "",
                            row.Faults.Any(f => f.Column == each.Index) ? CellLook.Wrong : CellLook.Plain
                        )),
                        new SheetCell(
                            string.Join(" ", row.Faults.Select(f => f.Column < 0 ? f.Message : $"【{columns[f.Column].Title}】{f.Message}")),
                            CellLook.Note
                        ),
                    ]
            )
        );
        file.Position = 0;
        return TypedResults.File(file, XlsxBook.MediaType, $"{kind.Name}-待更正{rows.Count}行.xlsx");
    }
}
