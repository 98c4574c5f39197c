namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>Shows on the map the tasks that have not ended.</summary>
internal sealed class TasksOnMap(MattersDb db) : IMapLayer
{
    public string Key => "tasks";

    public Permission Duty => Permission.ReadOwnReports;

    public async Task<IReadOnlyList<MapMark>> ListMarks(CancellationToken ct)
    {
        var open = await db
            .Tasks.AsNoTracking()
            .Where(t => !TaskStateMachine.Ended.Contains(t.State))
            .OrderByDescending(t => t.InitiatedAt)
            .Select(t => new
            {
                t.Id,
                t.Number,
                t.Target,
                t.EnterpriseId,
                t.State,
            })
            .ToListAsync(ct);
        db.RecordTaskReads(open.Select(t => t.Id));
        return [.. open.Select(t => new MapMark(t.EnterpriseId, $"{t.Number} {t.Target}", "任务", t.State.InChinese(), t.State.ToneOf(), $"/tasks/{t.Id}"))];
    }
}
