namespace Qingjian.Matters.Forms;

/// <summary>启用: someone other than the importer sets the day from which officers use the checklist.</summary>
internal sealed class EnactChecklist(MattersDb db, IDivisions divisions) : EntityAction<OwnChecklist, EnactChecklist.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("生效日期", Hint = "从该日起开始的检查使用该版本；已经开始的笔录不变", DaysAhead = 365, Code = "checklist-day")] DateOnly FirstDay
    ) : IRequest;

    public override async Task<Refusal?> Guard(OwnChecklist entity, UnitOfWork work)
    {
        if (work.Caller.Is(entity.ImportedBy))
            return Refusal.Of("checklist-own", "起草或导入清单的人不能自己启用，请由另一人启用。");
        return
            await db.EditionsOf(entity.Division, entity.Code).FirstOrDefaultAsync(each => each.State == ChecklistState.Scheduled, work.Cancellation)
                is { } waiting
            ? Refusal.Of("checklist-scheduled", $"第{waiting.Edition}版仍在等待生效。请先停用该版本，或待其生效后再启用。")
            : null;
    }

    public override async Task<Refusal?> Execute(OwnChecklist entity, Request request, UnitOfWork work)
    {
        (entity.FirstDay, entity.Guests) = (request.FirstDay, NameList.Of(ListDescendants(entity.Division)));
        work.AddHistory($"启用，自{BeijingTime.InChinese(request.FirstDay)}起使用").AttachDigest(entity.Sha256);
        if (request.FirstDay == work.Today)
            return await ReplaceChecklist.EndPreviousEdition(entity, db, work);
        entity.State = ChecklistState.Scheduled;
        return null;
    }

    private IEnumerable<string> ListDescendants(string division) =>
        divisions.ListChildren(division).Where(each => each.Code.Length == 6).SelectMany(each => ListDescendants(each.Code).Prepend(each.Code));
}
