namespace Qingjian.Staff.Practice.Bases;

internal sealed class CancelBooking : EntityAction<BaseBooking, ReasonRequest>
{
    public override Task<bool> IsOffered(BaseBooking entity, UnitOfWork work) => Task.FromResult(work.Now < entity.EndsAt);

    public override Task<Refusal?> Execute(BaseBooking entity, ReasonRequest request, UnitOfWork work) =>
        Task.FromResult(work.Now < entity.EndsAt ? null : Refusal.Of("booking-over", "预约的时段已过，无需取消。"));
}
