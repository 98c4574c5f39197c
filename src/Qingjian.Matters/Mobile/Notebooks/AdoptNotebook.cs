using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Mobile.Notebooks;

/// <summary>采用入卷: a dispatcher accepts a visit that the task no longer expected. If the task can still take the visit, it is updated; otherwise the record is
/// stored beside it. The legal requirements on a record cannot be overridden.</summary>
internal sealed class AdoptNotebook(MattersDb db, FileNotebook filing, ArriveByPhone arriving) : EntityAction<Notebook, ReasonRequest>
{
    public override async Task<Refusal?> Guard(Notebook entity, UnitOfWork work) =>
        entity.Writes ? FileNotebook.CheckSigned(await ParsedNotebook.Load(db, entity, work.Cancellation)) : null;

    public override Task<Refusal?> Execute(Notebook entity, ReasonRequest request, UnitOfWork work) =>
        db.RunAsDoneBy(entity.GetWriter(), () => Adopt(entity, work));

    private async Task<Refusal?> Adopt(Notebook entity, UnitOfWork work)
    {
        entity.Obstacle = null;
        if (!entity.Writes)
            return null;
        var parsed = await ParsedNotebook.Load(db, entity, work.Cancellation);
        if (parsed.AsArrival() is not { } arrival || await db.Tasks.FirstOrDefaultAsync(task => task.Id == entity.TaskId, work.Cancellation) is not { } task)
            return Refusal.Of("task-moved-on", "记录中没有到场记录，或任务不在您的辖区，不能入卷。请留存，或请上级机关处理。");
        var record = await db.Inspections.FirstOrDefaultAsync(
            each => each.Id == task.InspectionId && each.OnPhone && each.State == InspectionState.Draft,
            work.Cancellation
        );
        if (
            record is not null
            && record.ChecklistSha256 == entity.Sent.ChecklistSha256
            && record.Crew.TrueForAll(member => entity.Sent.Crew.Any(sent => sent.PersonId == member.PersonId))
        )
            record.NotebookId = entity.Id;
        else if (!ArriveByPhone.PossibleStates.Contains(task.State))
            record = await arriving.CreateRecord(task, arrival, work);
        else if (await work.RunAction<FieldTask, ArriveByPhone, ArriveByPhone.Arrival>(task, arrival) is { } why)
            return why;
        else
            record = db.Inspections.Local.Single(each => each.Id == task.InspectionId);
        return await filing.Seal(parsed, record, work);
    }
}
