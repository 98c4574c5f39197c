namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>Earlier builds timed a visit that was planned ahead, and each step of a drawn task, from the moment the step began.</summary>
internal sealed class RetimeTasks(MattersDb db, TaskClock clock, Workflow<FieldTask> workflow) : IDataMigration
{
    public async Task<bool> Run(CancellationToken ct)
    {
        var copies = await db
            .Tasks.AsNoTracking()
            .Where(task => task.StepDue != null && !TaskStateMachine.Ended.Contains(task.State) && (task.VisitOn != null || task.DrawId != null))
            .ToListAsync(ct);
        var early = copies.Where(IsEarly).ToDictionary(task => task.Id, task => task.Version);
        return await workflow.RunOnEach<RetimeTask, EmptyRequest>(early.Keys, task => task.Version == early[task.Id] ? new(task.Version) : null, ct)
            == early.Count;
    }

    private bool IsEarly(FieldTask copy)
    {
        if (copy.GetClockStart() == copy.StepSince && !copy.WaitsWithItsDraw())
            return false;
        var stored = copy.StepDue;
        clock.Start(copy, copy.StepSince);
        return copy.StepDue > stored;
    }
}
