using Qingjian.Judgement.Forms;

namespace Qingjian.Matters.Forms;

/// <summary>起草: a draft begins empty, or as a copy of any checklist that the caller may read.</summary>
internal static class BeginChecklist
{
    /// <param name="CopyOf">The id of a bureau's own checklist or the code of a shipped checklist; null for an empty draft.</param>
    /// <param name="Revises">The copy is the next edition of that checklist, and replaces it when it is put in force.</param>
    internal sealed record Request(string? CopyOf = null, bool Revises = false);

    internal sealed record Begun(string Id);

    public static async Task<Outcome<Begun>> Handle(
        Request request,
        [AsParameters] ShowChecklists.ChecklistCatalogue shelf,
        ChecklistDrafts drafts,
        Workflow<OwnChecklist> workflow,
        CancellationToken ct
    )
    {
        var source = request.CopyOf is { } id ? (await shelf.FindOwn(id, ct))?.Form ?? shelf.FindShipped(id) : new FormDefinition("", "", "", [], []);
        if (source is null)
            return Refusal.NotFound;
        var checklist = drafts.CreateDraft(source with { Id = request.Revises ? source.Id : "", Version = "" }, "", []);
        var historyText = request.CopyOf is null ? "新建清单" : $"{(request.Revises ? "修订" : "复制")}{checklist.Title}";
        await workflow.Commit(checklist, workflow.BeginCreate(checklist, "begin", historyText, ct));
        return new Begun(checklist.Id);
    }
}
