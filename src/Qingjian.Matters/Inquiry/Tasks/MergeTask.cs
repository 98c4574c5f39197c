using Qingjian.Matters.Inquiry.Clues;

namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>综合查一次: another task at the same enterprise is done on the same visit. Its clues, and whoever waits for it, receive the findings of this
/// visit.</summary>
internal sealed class MergeTask(MattersDb db) : EntityAction<FieldTask, MergeTask.Request>
{
    internal sealed record Request(long Version, [FormField("一并检查的任务", Hint = "填任务编号；该企业其他待派发的任务列在页面上")] string Number) : IRequest;

    public override Task<bool> IsOffered(FieldTask entity, UnitOfWork work) => QueryMergeable(entity).AnyAsync(work.Cancellation);

    public override async Task<Refusal?> Execute(FieldTask entity, Request request, UnitOfWork work)
    {
        var number = DocumentNumber.Read(request.Number);
        if (await QueryMergeable(entity).FirstOrDefaultAsync(each => each.Number == number, work.Cancellation) is not { } other)
            return Refusal.OfField("merge-unknown", "number", "未找到该任务：只能并入同一家企业、还没有派发的任务。");
        if (await work.RunAction<FieldTask, JoinVisit, JoinVisit.MainVisit>(other, new(entity)) is { } why)
            return why;
        foreach (var clue in await db.Clues.Where(clue => clue.TaskId == other.Id && clue.State == ClueState.Inspecting).ToListAsync(work.Cancellation))
            clue.TaskId = entity.Id;
        entity.Matters = [.. entity.Matters.Union(other.Matters)];
        entity.Facts = $"{entity.Facts}\n{other.Facts}";
        work.AddHistory($"并入{other.Number}，一次检查");
        return null;
    }

    /// <summary>Tasks at the same enterprise that nobody has been sent for. A sealed visit shares no record with another.</summary>
    public IQueryable<FieldTask> QueryMergeable(FieldTask entity) =>
        db.Tasks.Where(each =>
            each.EnterpriseId != null
            && each.EnterpriseId == entity.EnterpriseId
            && each.Id != entity.Id
            && !db.CaseSeals.Any(seal => seal.ObjectId == each.Id || seal.ObjectId == entity.Id)
            && (each.State == TaskState.Initiated || each.State == TaskState.Triaged || each.State == TaskState.Returned)
        );
}

/// <summary>Ends the merged task; the result of the visit that it joined applies to it.</summary>
internal sealed class JoinVisit : EntityAction<FieldTask, JoinVisit.MainVisit>
{
    internal sealed record MainVisit(FieldTask Task);

    public override Task<Refusal?> Execute(FieldTask entity, MainVisit request, UnitOfWork work)
    {
        (entity.MergedInto, entity.ClosedAt) = (request.Task.Id, work.Now);
        work.AddHistory($"并入{request.Task.Number}，一次检查").LinkTo($"/tasks/{request.Task.Id}");
        return Task.FromResult<Refusal?>(null);
    }
}
