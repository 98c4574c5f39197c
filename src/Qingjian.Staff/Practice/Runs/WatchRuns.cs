namespace Qingjian.Staff.Practice.Runs;

/// <summary>Ends the runs whose time is up and whose page was closed.</summary>
[Job("结束到时的模拟实训")]
internal sealed class WatchRuns(StaffDb db, Workflow<SceneRun> workflow) : IRecurringJob
{
    public async Task Run(CancellationToken ct)
    {
        var now = db.Now;
        var due = await db.Set<SceneRun>().Where(run => run.State == SceneRunState.Playing && run.EndsAt <= now).Select(run => run.Id).ToListAsync(ct);
        await workflow.RunOnEach<CollectRun, EmptyRequest>(due, run => new(run.Version), ct);
    }
}
