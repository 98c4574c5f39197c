using Qingjian.Matters.Inquiry.Clues;

namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>并入: a further clue on the same matter is investigated by the task that is already under way.</summary>
internal sealed class JoinTask : EntityAction<FieldTask, JoinTask.FurtherClue>
{
    /// <param name="Clue">The clue.</param>
    internal sealed record FurtherClue(Clue Clue);

    public override Refusal? StateRefusal(FieldTask entity) =>
        Refusal.Of("task-beyond-joining", $"任务 {entity.Number} 现在是“{entity.State.InChinese()}”，不能再并入，请发起新任务。");

    public override Task<Refusal?> Execute(FieldTask entity, FurtherClue request, UnitOfWork work)
    {
        if (entity.ThreadId != request.Clue.ThreadId)
            entity.Facts += $"\n{request.Clue.Content}";
        work.AddHistory($"任务并入线索 {request.Clue.Number}");
        return Task.FromResult<Refusal?>(null);
    }
}
