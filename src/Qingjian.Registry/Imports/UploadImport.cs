using Microsoft.AspNetCore.Mvc;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Registry.Imports;

/// <summary>Reads an uploaded table into the columns of its template, keeps the rows as a batch, and answers how they check.</summary>
internal static class UploadImport
{
    /// <param name="kind">Key of an <see cref="IImportKind"/>.</param>
    /// <param name="file">The table.</param>
    /// <param name="head">Row of the headings, from 1; found by itself when missing.</param>
    /// <param name="mapping">Columns as a person chose them: [{"at":1,"column":"企业名称"}].</param>
    /// <param name="given">Values for all rows, for columns the list lacks: {"行业代码":"3011"}.</param>
    /// <param name="changes">Rows about what is stored already change it.</param>
    public static async Task<Results<Ok<ImportEndpoints.View>, ProblemHttpResult>> Handle(
        string kind,
        IFormFile file,
        [FromForm] int? head,
        [FromForm] string? mapping,
        [FromForm] string? given,
        [FromForm] bool? changes,
        ImportKinds kinds,
        RegistryDb db,
        CheckImport check,
        CancellationToken stop
    )
    {
        if (kinds.Allowed(kind) is not { } allowed)
            return Problems.NotFound();
        if (!allowed.Try(out var found, out var why))
            return why.ToProblem(403);
        if (!(await Rows(kind, await found.Columns(stop), file, head, mapping, given, db, stop)).Try(out var read, out why))
            return why.ToProblem();
        if (found is IAccountImport && read.Table.Rows.Count > ImportPart.Most)
            return Refusal.Of("import-too-many", $"一次最多导入{ImportPart.Most}人，现为{read.Table.Rows.Count}行。请按单位分成几个文件。").ToProblem();
        var batch = await Begin(found, SentName.Kept(file.FileName), changes ?? false, read.Table.Rows, db, stop);
        await db.Commit(new Act("import.upload", "import", batch.Id, $"上传{found.Name}导入表，{read.Table.Rows.Count}行"), stop);
        db.ChangeTracker.Clear();
        var checks = await SettleImport.AsRemembered(batch, found, db, check, stop);
        return TypedResults.Ok(ImportEndpoints.View.Of(batch, found, checks, read.Strange, read.Table.Left));
    }

    /// <summary>Adds a batch with its rows to the pending changes.</summary>
    public static async Task<ImportBatch> Begin(
        IImportKind kind,
        string fileName,
        bool changes,
        IReadOnlyList<ImportRow> rows,
        RegistryDb db,
        CancellationToken stop
    )
    {
        var (person, key) = (db.Caller.PersonId, kind.Key);
        // A page that still shows the former list must not open its accounts.
        if (kind is IAccountImport)
            db.RemoveRange(
                await db.ImportParts.Where(part => db.Imports.Any(b => b.Id == part.ImportId && b.PersonId == person && b.Kind == key)).ToListAsync(stop)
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
            rows.Chunk(ImportPart.Most)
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

    // The file itself is let go when this returns.
    private static async Task<Outcome<(ImportTable Table, IReadOnlyList<string> Strange)>> Rows(
        string kind,
        IReadOnlyList<TemplateColumn> columns,
        IFormFile file,
        int? head,
        string? mapping,
        string? given,
        RegistryDb db,
        CancellationToken stop
    )
    {
        if (!(await ImportColumns.Tables(file, columns, stop)).Try(out var tables, out var why) || !ImportColumns.Given(given).Try(out var common, out why))
            return why;
        var remembered = await HeadingMemory.Of(db, kind, stop);
        var sheets = ImportSheets.Choose(tables, columns, remembered, head);
        var headings = sheets is null ? [] : Headings.Of(sheets.Head, columns, remembered);
        if (sheets is not null && !string.IsNullOrWhiteSpace(mapping))
        {
            if (!ImportColumns.Choices(mapping).Try(out var choices, out why) || !Headings.Chosen(sheets.Head, columns, choices).Try(out headings, out why))
                return why;
        }
        if (!ImportTable.Read(sheets, headings, columns, common).Try(out var read, out why))
            return why;
        if (!string.IsNullOrWhiteSpace(mapping))
            await HeadingMemory.Keep(db, kind, headings, stop);
        return (
            read with
            {
                Rows = CornerTables.Joined(read.Rows, columns),
            },
            (IReadOnlyList<string>)[.. headings.Where(h => h.Column is null).Select(h => h.Place)]
        );
    }
}
