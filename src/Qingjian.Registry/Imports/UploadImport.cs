using Microsoft.AspNetCore.Mvc;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Registry.Imports;

/// <summary>Reads an uploaded table into the columns of its template, stores the rows as a batch, and returns the result of checking them.</summary>
internal static class UploadImport
{
    /// <param name="kind">Key of an <see cref="IImportKind"/>.</param>
    /// <param name="file">The table.</param>
    /// <param name="head">Row of the headings, from 1; detected automatically when missing.</param>
    /// <param name="mapping">Columns as a person chose them: [{"at":1,"column":"企业名称"}].</param>
    /// <param name="given">Values for all rows, for columns the list lacks: {"行业代码":"3011"}.</param>
    /// <param name="changes">Whether rows that match a stored record update it.</param>
    /// <param name="sheet">Name of the sheet that head and mapping refer to; when missing, the sheet whose headings fit best.</param>
    /// <param name="remember">False applies the mapping to this file without storing it for the next upload.</param>
    public static async Task<Outcome<ImportEndpoints.View>> Handle(
        string kind,
        IFormFile file,
        [FromForm] int? head,
        [FromForm] string? mapping,
        [FromForm] string? given,
        [FromForm] bool? changes,
        [FromForm] string? sheet,
        [FromForm] bool? remember,
        HttpRequest request,
        ImportKinds kinds,
        RegistryDb db,
        ISources sources,
        IDivisions divisions,
        FileStore store,
        CheckImport check,
        CancellationToken ct
    )
    {
        if (kinds.FindAllowed(kind) is not { } allowed)
            return Refusal.NotFound;
        if (!allowed.Try(out var importKind, out var why))
            return why.WithStatus(403);
        IReadOnlyList<HeadingChoice>? choices = null;
        if (
            !ImportColumns.ParseGivenValues(given).Try(out var commonValues, out why)
            || (!string.IsNullOrWhiteSpace(mapping) && !ImportColumns.ParseChoices(mapping).Try(out choices, out why))
        )
            return why;
        var (columns, sentFiles) = (await importKind.Columns(ct), ImportColumns.GetSentFiles(file, request));
        if (importKind is IExportKind && sentFiles.Count > 1)
            return Refusal.Of("import-too-many", "多个监测数据文件请作为一批上传。");
        var reader = await ImportSheets.Create(importKind, columns, db, sources, ct);
        if (
            !(await ImportColumns.ReadTables(sentFiles, columns, ct)).Try(out var tables, out why)
            || !(await reader.Choose(tables, file.FileName, new(sheet, head, choices))).Try(out var sheets, out why)
            || !ImportTable.Read(sheets, importKind, columns, commonValues, new(importKind, columns, divisions, db.Caller.Division)).Try(out var table, out why)
        )
            return why;
        if (importKind is IAccountImport && table.Rows.Count > ImportPart.MaxRows)
            return Refusal.Of("import-too-many", $"一次最多导入{ImportPart.MaxRows}人，现为{table.Rows.Count}行。请按单位分成几个文件。");
        StoredFile? storedFile = null;
        await using var content = file.OpenReadStream();
        if (
            importKind is IExportKind
            && !(await store.SaveEvidence(content, file.FileName, db.Caller.DivisionCode, sha256: null, ct)).Try(out storedFile, out why)
        )
            return why;
        if (choices is not null && remember != false)
        {
            await ImportLayout.Remember(db, kind, sheets.First, ct);
            // A heading such as 氨氮 holds results only in a table that has a column for each factor.
            var series = new SheetSeries(sheets.First.Headings, columns);
            if (importKind is not IExportKind)
                await HeadingMemory.Remember(db, kind, [.. sheets.First.Headings.Where(heading => series.GetKey(heading.At).Length == 0)], ct);
        }
        var batch = await AddBatch(
            importKind,
            SentName.Sanitise(file.FileName) + (sentFiles.Count > 1 ? $"等{sentFiles.Count}个文件" : ""),
            changes ?? false,
            table.Rows,
            db,
            ct
        );
        if (storedFile is not null)
            db.Add(ImportFile.CreateSingle(batch, storedFile.Id, columns));
        await db.Commit(new AuditRecord("import.upload", "import", batch.Id, $"上传{importKind.Name}导入表，{table.Rows.Count}行"), ct);
        db.ChangeTracker.Clear();
        var checks = await SettleImport.CheckWithMemory(batch, importKind, db, check, ct);
        List<string> unknownHeadings = [.. sheets.Read.SelectMany(each => each.ListUnread(columns)).Select(h => h.Place).Distinct()];
        return ImportEndpoints.View.Of(batch, importKind, checks, unknownHeadings, table.Left);
    }

    /// <summary>Adds a batch with its rows to the pending changes.</summary>
    public static async Task<ImportBatch> AddBatch(
        IImportKind kind,
        string fileName,
        bool changes,
        IReadOnlyList<ImportRow> rows,
        RegistryDb db,
        CancellationToken ct
    )
    {
        var (person, key) = (db.Caller.PersonId, kind.Key);
        // Discards the user's earlier lists, so that a page which still shows one cannot open its accounts.
        if (kind is IAccountImport)
            db.RemoveRange(
                await db.ImportParts.Where(part => db.Imports.Any(b => b.Id == part.ImportId && b.PersonId == person && b.Kind == key)).ToListAsync(ct)
            );
        var batch = new ImportBatch
        {
            Id = NewId.Make(),
            Division = db.Caller.Division.PadRight(6, '0'),
            PersonId = person,
            Kind = key,
            FileName = fileName,
            Changes = changes,
            At = db.Now,
        };
        db.Imports.Add(batch);
        db.ImportParts.AddRange(
            rows.Chunk(ImportPart.MaxRows)
                .Select(
                    (some, number) =>
                        new ImportPart
                        {
                            ImportId = batch.Id,
                            Number = number,
                            Count = some.Length,
                            Rows = some,
                        }
                )
        );
        return batch;
    }
}
