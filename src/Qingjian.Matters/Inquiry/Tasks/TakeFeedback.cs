using Qingjian.Matters.Inquiry.Clues;

namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>Updates other entities when a visit is over, such as problem lists and campaign points.</summary>
internal interface IAfterVisit
{
    /// <summary>Makes its updates within the same commit, or returns a refusal.</summary>
    Task<Refusal?> ApplyVisit(FieldTask task, Visit visit, UnitOfWork work);
}

/// <summary>反馈: the sealed record supplies the findings. If a visit without a clue finds a violation, a clue is created so that a case can follow.</summary>
internal sealed class TakeFeedback(MattersDb db, EnterClue entry, IEnumerable<IAfterVisit> followers) : EntityAction<FieldTask, Visit>
{
    public override async Task<Refusal?> Execute(FieldTask entity, Visit request, UnitOfWork work)
    {
        work.AddHistory($"反馈：{(request.Found ? "查实" : "未发现违法行为")}");
        if (await CarryFindings.ApplyVisit(db, entity, request, work) is { } why)
            return why;
        if (request.Found && entity.ClueId is null && !await db.Clues.AnyAsync(clue => clue.TaskId == entity.Id, work.Cancellation))
            await RaiseClue(entity, request, work);
        // Tasks merged into this visit receive the same findings.
        var mergedTasks = await db.Tasks.Where(task => task.MergedInto == entity.Id).ToListAsync(work.Cancellation);
        foreach (var task in mergedTasks.Prepend(entity))
        foreach (var follower in followers)
            if (await follower.ApplyVisit(task, request, work) is { } fault)
                return fault;
        return null;
    }

    private async Task RaiseClue(FieldTask task, Visit visit, UnitOfWork work)
    {
        var clue = await entry.Make(
            new()
            {
                SourceCode = "routine_inspection",
                FoundAt = work.Now,
                EnterpriseId = task.EnterpriseId,
                OutletId = task.OutletId,
                OutletName = task.OutletName,
                Target = task.Target,
                Division = task.Division,
                Place = task.Place,
                Element = task.Element,
                Content = visit.Findings,
            },
            work.Cancellation
        );
        (clue.State, clue.ThreadId, clue.TaskId) = (ClueState.Confirmed, task.ThreadId, task.Id);
        CarryFindings.ToFindings(task, visit).ApplyTo(clue, visit.Found, work);
        work.Create(clue, "register", $"日常检查查实，登记线索，来自任务 {task.Number}");
    }
}
