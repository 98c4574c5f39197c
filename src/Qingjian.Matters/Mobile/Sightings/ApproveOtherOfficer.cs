using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Matters.Mobile.Notebooks;

namespace Qingjian.Matters.Mobile.Sightings;

/// <summary>批准更正检查人员: the visit was approved with the wrong second officer, so a second approval names the one who was there.</summary>
[Issues(PaperCode.VisitApproval)]
internal sealed class ApproveOtherOfficer(MattersDb db, ApproveSighting approval) : EntityAction<Sighting, EmptyRequest>
{
    public override Task<bool> IsOffered(Sighting entity, UnitOfWork work) => Task.FromResult(entity.SecondChanged);

    public override Task<Refusal?> Guard(Sighting entity, UnitOfWork work) =>
        Task.FromResult(
            entity.CheckMayDecide(work.Caller) ?? (entity.SecondChanged ? null : Refusal.Of("nothing-corrected", "检查人员与审批表相同，无需再批准。"))
        );

    public override async Task<Refusal?> Execute(Sighting entity, EmptyRequest request, UnitOfWork work)
    {
        var taskId = Notebook.DeriveTaskId(entity.NotebookId);
        if (
            await db.Tasks.FirstOrDefaultAsync(each => each.Id == taskId, work.Cancellation) is not { } task
            || await db.Clues.FirstOrDefaultAsync(each => each.Id == entity.ClueId, work.Cancellation) is not { } clue
        )
            return Refusal.Of("task-moved-on", "该项任务已经转到其他辖区，请由上级机关的局领导批准。");
        entity.SecondChanged = false;
        var facts = approval.BuildApprovalFields(entity, clue, task, work);
        Field correctionNote = new("更正说明", $"{PaperWords.Of(entity.DecidedAt!.Value)}批准的审批表所列检查人员有误，以本表为准。");
        return await work.RunAction<FieldTask, ApproveAfterwards, ApproveAfterwards.Form>(task, new([.. facts[..^1], correctionNote, facts[^1]]));
    }
}
