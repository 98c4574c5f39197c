namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>撤销任务: the task was dismissed before anybody went. The clue can still be filed, handed on or given another task.</summary>
internal sealed class DropTask : EntityAction<Clue, DropTask.Dropped>
{
    /// <param name="Task">Number of the task.</param>
    /// <param name="Reason">Why it was dismissed.</param>
    internal sealed record Dropped(string Task, string Reason) : IHasReason;

    public override Task<Refusal?> Execute(Clue entity, Dropped request, UnitOfWork work)
    {
        entity.TaskId = null;
        entity.NotifyCalledOff(work);
        work.AddHistory($"任务 {request.Task} 已排除，线索重新初核");
        return Task.FromResult<Refusal?>(null);
    }
}
