using System.Security.Cryptography;
using System.Text.Json;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.EntityFrameworkCore;
using Qingjian.Judgement;
using Qingjian.Matters.Forms.XlsForms;
using Qingjian.Platform.Edge;
using Qingjian.Platform.Files;
using Qingjian.Platform.Lives;
using Qingjian.Platform.Storage;
using Qingjian.Registry.Contract;
using Qingjian.Vocabulary;

namespace Qingjian.Matters.Forms;

/// <summary>导入: an uploaded XLSForm becomes a draft, whole or not at all.</summary>
internal static class ImportChecklist
{
    /// <param name="FileId">The workbook, as <c>POST /api/files</c> stored it.</param>
    internal sealed record Request(string FileId);

    internal sealed record Imported(string Id);

    public static async Task<Results<Ok<Imported>, ProblemHttpResult>> Handle(
        Request request,
        MattersDb db,
        FileStore files,
        Rulebook book,
        IDivisions divisions,
        Desk<OwnChecklist> desk,
        CancellationToken stop
    )
    {
        if (await files.Find([request.FileId], stop) is not [var file])
            return Refusal.Of("checklist-file", "没有找到上传的文件，请重新选择。").ToProblem();
        var (today, division) = (db.Today, db.Caller.DivisionCode);
        var codes = new KnownCodes(book, divisions, today);
        await using var content = files.Open(file);
        if (!XlsForm.Read(content, codes).Try(out var read, out var why))
            return why.ToProblem();
        var (form, digest) = (read.Form, DigestOf(read.Form));
        if (form.Industries.Count == 0)
            return Refusal.Of("checklist-industries", "请在settings表的industries列填写适用的行业代码，如3011。").ToProblem();
        // A record names its checklist by code and edition: the two must not stand for different questions.
        if (
            book.ChecklistsOn(today).Any(each => each.Form.Id == form.Id && each.Form.Version == form.Version && DigestOf(each.Form) != digest)
            || await db.EditionsOf(division, form.Id).AnyAsync(each => each.Edition == form.Version && each.State != ChecklistState.Dropped, stop)
        )
            return Refusal.Of("checklist-edition", $"{form.Id}已经有第{form.Version}版。请在settings表的version列填写新的版本号。").ToProblem();
        var checklist = new OwnChecklist
        {
            Id = NewId.Make(),
            Division = division,
            Area = divisions.NameOf(division),
            Code = form.Id,
            Title = form.Title,
            Edition = form.Version,
            Industries = codes.IndustriesOf(form),
            Questions = form.Items.Count,
            Form = form,
            Sha256 = digest,
            Remarks = read.Remarks,
            FileId = file.Id,
            ImportedBy = db.Caller.PersonId,
            ImportedByName = db.Caller.Name,
            ImportedAt = db.Now,
        };
        await desk.Keep(checklist, desk.Begin(checklist, "import", $"导入{file.Name}，共{form.Items.Count}项", stop).Fixed(file.Sha256));
        return TypedResults.Ok(new Imported(checklist.Id));
    }

    private static string DigestOf(FormDefinition form) =>
        Convert.ToHexStringLower(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(form, HouseJson.Options)));
}
