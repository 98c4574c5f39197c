using Qingjian.Judgement.Forms;

namespace Qingjian.Matters.Forms;

/// <summary>修改: the author saves the draft, finished or not.</summary>
internal sealed class EditChecklist(ChecklistDrafts drafts) : EntityAction<OwnChecklist, EditChecklist.Request>
{
    private const int MaxCharacters = 500_000;

    /// <param name="Version">Version the page was shown.</param>
    /// <param name="Form">The whole form; its id stays the code of the checklist.</param>
    internal sealed record Request(long Version, FormDefinition Form) : IRequest;

    public override Task<Refusal?> Guard(OwnChecklist entity, UnitOfWork work) => Task.FromResult(entity.CheckAuthor(work.Caller));

    public override Task<Refusal?> Execute(OwnChecklist entity, Request request, UnitOfWork work)
    {
        var items = request.Form.Items;
        if (items.Count > ChecklistFlaws.MaxQuestions || JsonSerializer.Serialize(request.Form, StoredJson.Options).Length > MaxCharacters)
            return Task.FromResult<Refusal?>(Refusal.Of("checklist-too-large", $"清单过长，最多{ChecklistFlaws.MaxQuestions}题。请按行业分成几份清单。"));
        if (items.Any(each => !ChecklistFlaws.IsName(each.Id)) || items.DistinctBy(each => each.Id).Count() < items.Count)
            return Task.FromResult<Refusal?>(Refusal.Of("checklist-names", "各题的编号须互不相同，只能用文字、数字、下划线、连字符和点。请改正后再保存。"));
        drafts.SetForm(entity, request.Form);
        work.AddHistory($"保存草稿，共{entity.Questions}项").AttachDigest(entity.Sha256);
        return Task.FromResult<Refusal?>(null);
    }
}
