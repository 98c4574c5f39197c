namespace Qingjian.Matters.Forms;

/// <summary>替换: an edition ends on the eve of the next.</summary>
internal sealed class ReplaceChecklist : EntityAction<OwnChecklist, OwnChecklist>
{
    /// <summary>Ends the edition that was in force before one that comes into force with this act.</summary>
    public static async Task<Refusal?> Before(OwnChecklist next, MattersDb db, UnitOfWork work)
    {
        foreach (var old in await db.EditionsOf(next.Division, next.Code).Where(each => each.State == ChecklistState.InForce).ToListAsync(work.Cancellation))
            if (await work.RunAction<OwnChecklist, ReplaceChecklist, OwnChecklist>(old, next) is { } why)
                return why;
        return null;
    }

    public override Task<Refusal?> Execute(OwnChecklist entity, OwnChecklist request, UnitOfWork work)
    {
        entity.LastDay = request.FirstDay?.AddDays(-1);
        work.AddHistory($"由第{request.Edition}版替换").LinkTo($"/checklists/{request.Id}");
        return Task.FromResult<Refusal?>(null);
    }
}
