using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Draws;

/// <summary>Earlier builds left the tasks of a void draw open.</summary>
internal sealed class CallOffVoidTasks(MattersDb db, Workflow<FieldTask> workflow) : IDataMigration
{
    public async Task<bool> Run(CancellationToken ct)
    {
        var open = await (
            from task in db.Tasks
            join draw in db.Set<Draw>() on task.DrawId equals draw.Id
            where draw.State == DrawState.Voided && CallOffDrawnTask.BeforeVisitStates.Contains(task.State)
            select task.Id
        ).ToListAsync(ct);
        return await workflow.RunOnEach<CallOffDrawnTask, ReasonRequest>(open, task => new(task.Version, "抽查已经作废"), ct) == open.Count;
    }
}
