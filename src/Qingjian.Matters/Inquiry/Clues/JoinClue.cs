using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>一并核实: a duplicate clue joins the task of the clue being verified, and receives the findings of the shared visit.</summary>
internal sealed class JoinClue(ClueRegister register) : EntityAction<Clue, JoinClue.Into>
{
    /// <param name="Task">The task.</param>
    /// <param name="Clue">Number of the clue that was verified.</param>
    /// <param name="Reason">The opinion on both.</param>
    internal sealed record Into(FieldTask Task, string Clue, string Reason) : IHasReason;

    public override async Task<Refusal?> Execute(Clue entity, Into request, UnitOfWork work)
    {
        (entity.TaskId, entity.ThreadId) = (request.Task.Id, request.Task.ThreadId);
        request.Task.AdoptOuterDeadline(entity);
        entity.RecordReview(request.Reason, work);
        request.Task.Facts += $"\n{entity.Content}";
        work.AddHistory($"与{request.Clue}一并核实，并入任务 {request.Task.Number}");
        await register.IssueForm(entity, $"{entity.Opinion}\n与{request.Clue}一并检查（任务{request.Task.Number}）。", work);
        return null;
    }
}
