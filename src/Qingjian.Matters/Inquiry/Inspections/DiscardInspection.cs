using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Inquiry.Inspections;

/// <summary>作废 an open record that was begun by mistake; it stays readable, and the task waits for the visit again.</summary>
internal sealed class DiscardInspection(MattersDb db) : ActOn<Inspection, Reasoned>
{
    public override Refusal? Closed(Inspection thing) => thing.Closed();

    public override Task<Refusal?> Not(Inspection thing, Work work) => Task.FromResult(thing.NotOfCrew(work.Caller));

    public override async Task<Refusal?> Do(Inspection thing, Reasoned ask, Work work)
    {
        thing.DiscardReason = work.Act.Reason;
        work.Say("作废笔录");
        var task = await db.Tasks.SingleAsync(task => task.Id == thing.TaskId, work.Cancellation);
        return await work.Along<FieldTask, LeaveSite, LeaveSite.Discarded>(task, new(thing.Number, ask.Reason));
    }
}
