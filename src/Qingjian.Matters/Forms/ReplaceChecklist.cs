namespace Qingjian.Matters.Forms;

/// <summary>替换: an edition ends on the day before the next edition starts.</summary>
internal sealed class ReplaceChecklist : EntityAction<OwnChecklist, OwnChecklist>
{
    /// <summary>Ends the edition that is currently in force, as the next edition is put in force.</summary>
    public static async Task<Refusal?> EndPreviousEdition(OwnChecklist next, MattersDb db, UnitOfWork work)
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
