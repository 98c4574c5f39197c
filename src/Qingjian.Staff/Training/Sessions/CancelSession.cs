using Qingjian.Staff.Training.Orders;

namespace Qingjian.Staff.Training.Sessions;

/// <summary>取消培训班: cancels a session and reopens its orders.</summary>
internal sealed class CancelSession(StaffDb db) : EntityAction<TrainingSession, ReasonRequest>
{
    public override async Task<Refusal?> Execute(TrainingSession entity, ReasonRequest request, UnitOfWork work)
    {
        foreach (var order in await db.TrainingOrders.Where(o => o.SessionId == entity.Id).ToListAsync(work.Cancellation))
            if (await work.RunAction<TrainingOrder, ReopenOrder, TrainingSession>(order, entity) is { } why)
                return why;
        return null;
    }
}
