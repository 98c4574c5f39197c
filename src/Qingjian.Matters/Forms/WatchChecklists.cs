namespace Qingjian.Matters.Forms;

/// <summary>Starts the editions whose first day has come. The edition that officers use depends on the dates alone, so it does not wait for this job.</summary>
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
