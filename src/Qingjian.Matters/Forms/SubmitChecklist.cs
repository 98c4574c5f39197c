namespace Qingjian.Matters.Forms;

/// <summary>报请启用: submits a draft without flaws to the leaders.</summary>
internal sealed class SubmitChecklist(ChecklistDrafts drafts, MattersDb db) : EntityAction<OwnChecklist, EmptyRequest>
{
    public override Task<Refusal?> Guard(OwnChecklist entity, UnitOfWork work) => Task.FromResult(entity.CheckAuthor(work.Caller));

    public override async Task<Refusal?> Execute(OwnChecklist entity, EmptyRequest request, UnitOfWork work)
    {
        await db.ClaimUnique(["checklist", entity.Code], work.Cancellation);
        if (await drafts.ListFlaws(entity, work.Cancellation) is [var first, ..] flaws)
            return Refusal.Of("checklist-flaws", $"清单还有{flaws.Count}处需要修改，请点击“修改”逐一修改。第一处：{first.Message}。");
        work.AttachDigest(entity.Sha256);
        return null;
    }
}
