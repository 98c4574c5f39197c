using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Inquiry.Inspections;

/// <summary>作废 an open record that was begun by mistake; it stays readable, and the task waits for the visit again.</summary>
internal sealed class DiscardInspection(MattersDb db) : EntityAction<Inspection, ReasonRequest>
{
    public override Refusal? StateRefusal(Inspection entity) => entity.CheckOpen();

    public override Task<Refusal?> Guard(Inspection entity, UnitOfWork work) => Task.FromResult(entity.CheckCrewMember(work.Caller));

    public override async Task<Refusal?> Execute(Inspection entity, ReasonRequest request, UnitOfWork work)
    {
        entity.DiscardReason = work.Audit.Reason;
        work.AddHistory("作废笔录");
        var task = await db.Tasks.SingleAsync(task => task.Id == entity.TaskId, work.Cancellation);
        return await work.RunAction<FieldTask, LeaveSite, LeaveSite.Discarded>(task, new(entity.Number, request.Reason));
    }
}
