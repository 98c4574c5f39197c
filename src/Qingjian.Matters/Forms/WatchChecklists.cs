namespace Qingjian.Matters.Forms;

/// <summary>Moves editions whose first day has come. Which one is asked follows from the days alone and does not wait for this.</summary>
[Job("检查清单到期启用")]
internal sealed class WatchChecklists(MattersDb db, Workflow<OwnChecklist> workflow) : IRecurringJob
{
    public async Task Run(CancellationToken ct)
    {
        var today = db.Today;
        var due = db.Set<OwnChecklist>().Where(each => each.State == ChecklistState.Scheduled && each.FirstDay <= today);
        await workflow.RunOnEach<StartChecklist, EmptyRequest>(await due.Select(each => each.Id).ToListAsync(ct), each => new(each.Version), ct);
    }
}
