using Qingjian.Matters.Inquiry.Clues;

namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>退回返工: what was found is open again, and the clues wait for the second visit.</summary>
internal sealed class SendBackTask(MattersDb db) : EntityAction<FieldTask, ReasonRequest>
{
    private static readonly ClueState[] JudgedStates = [ClueState.Confirmed, ClueState.Unfounded];

    private Rule<(FieldTask Task, UnitOfWork Work)>[] Rules =>
        [
            TaskRules.NotOwn,
            new("task-in-case", "检查尚未作为案件的依据", "", async it =>
                await db.Clues.AnyAsync(clue => clue.TaskId == it.Task.Id && clue.CaseId != null, it.Work.Cancellation)
                    ? "本次检查已经作为案件的依据，不能退回返工；如需补充，请在案件中补充调查。"
                    : null
            ),
        ];

    public override Task<Refusal?> Guard(FieldTask entity, UnitOfWork work) => Rules.Check((entity, work));

    public override async Task<Refusal?> Execute(FieldTask entity, ReasonRequest request, UnitOfWork work)
    {
        entity.Reworks++;
        entity.ReturnReason = work.Audit.Reason;
        work.AddHistory("任务退回返工");
        foreach (var clue in await db.Clues.Where(clue => clue.TaskId == entity.Id && JudgedStates.Contains(clue.State)).ToListAsync(work.Cancellation))
            if (await work.RunAction<Clue, ReinspectClue, ReinspectClue.SentBack>(clue, new(entity.Number, request.Reason)) is { } why)
                return why;
        return null;
    }
}
