using Qingjian.Matters.Forms.XlsForms;

namespace Qingjian.Matters.Forms;

/// <summary>导入: an uploaded XLSForm becomes a draft. A draft without flaws waits to be put in force; any other goes to its author to be completed.</summary>
internal static class ImportChecklist
{
    /// <param name="FileId">The workbook, as <c>POST /api/files</c> stored it.</param>
    /// <param name="Edit">Sends the draft to its author for editing even if it has no flaws.</param>
    internal sealed record Request(string FileId, bool? Edit = null);

    internal sealed record Imported(string Id);

    public static async Task<Outcome<Imported>> Handle(
        Request request,
        FileStore files,
        ChecklistDrafts drafts,
        Workflow<OwnChecklist> workflow,
        MattersDb db,
        CancellationToken ct
    )
    {
        if (await files.Find([request.FileId], ct) is not [var file])
            return Refusal.Of("checklist-file", "未找到上传的文件，请重新选择。");
        await using var content = files.Open(file);
        if (!XlsForm.Read(content, drafts.Codes).Try(out var read, out var why))
            return why;
        var checklist = drafts.CreateDraft(read.Form, file.Id, read.Remarks);
        await db.ClaimUnique(["checklist", checklist.Code], ct);
        if (request.Edit != true && await drafts.IsEditionTaken(checklist, ct))
            return Refusal.Of("checklist-edition", $"{checklist.Code}已经有第{checklist.Edition}版。请在settings表的version列填写新的版本号。");
        if (request.Edit != true && await drafts.ListFlaws(checklist, ct) is [])
            checklist.State = ChecklistState.Drafted;
        await workflow.Commit(
            checklist,
            workflow.BeginCreate(checklist, "import", $"导入{file.Name}，共{checklist.Questions}项", ct).AttachDigest(file.Sha256)
        );
        return new Imported(checklist.Id);
    }
}
