namespace Qingjian.Cases.Discretion.Tables;

/// <summary>导入: imports a workbook as a draft if every cell can be read and every test vector passes. Otherwise nothing is stored.</summary>
internal static class ImportTable
{
    /// <param name="FileId">The workbook, as <c>POST /api/files</c> stored it.</param>
    internal sealed record Request(string FileId);

    internal sealed record Imported(string Id);

    public static async Task<Outcome<Imported>> Handle(
        Request request,
        MattersDb db,
        FileStore files,
        Rulebook book,
        IDivisions divisions,
        Workflow<OwnTable> workflow,
        CancellationToken ct
    )
    {
        if (await files.Find([request.FileId], ct) is not [var file])
            return Refusal.Of("table-file", "未找到上传的文件，请重新选择。");
        var (id, division) = (NewId.Make(), db.Caller.DivisionCode);
        await using var content = files.Open(file);
        if (!TableReader.Read(content, id, book.Causes(db.Today)).Try(out var text, out var why) || !OwnTable.Read(text).Try(out var table, out why))
            return why;
        var ownTable = new OwnTable
        {
            Id = id,
            Division = division,
            Area = divisions.NameOf(division),
            Title = table.Rule.Title,
            Issuer = table.Rule.Issuer,
            Document = table.Rule.Document,
            Causes = string.Join('、', table.Causes),
            ExampleOnly = table.ExampleOnly,
            FirstDay = table.Rule.InForceFrom,
            Content = text,
            FileId = file.Id,
            ImportedBy = db.Caller.PersonId,
            ImportedByName = db.Caller.Name,
            ImportedAt = db.Now,
        };
        await workflow.Commit(
            ownTable,
            workflow.BeginCreate(ownTable, "import", $"导入{file.Name}，{table.Vectors.Count}个测试向量全部通过", ct).AttachDigest(file.Sha256)
        );
        return new Imported(id);
    }
}
