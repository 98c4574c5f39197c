using Qingjian.Matters.Contract;

namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>Looks up tasks for the feature that invites experts.</summary>
internal sealed class AdvisedTasks(MattersDb db) : IAdvisable
{
    public async Task<AdvisedMatter?> Find(string id, CancellationToken ct) =>
        await db.Tasks.AsNoTracking().FirstOrDefaultAsync(each => each.Id == id, ct) is { } task
            ? new(
                id,
                task.Division,
                $"{task.Number} {task.Target}",
                $"/tasks/{id}",
                task.WaitsFor is not null,
                [.. task.Crew.Select(member => member.PersonId)],
                [.. (await db.LoadRecusalReasons(task.EnterpriseId, ct)).Keys]
            )
            : null;
}
