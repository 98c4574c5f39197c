namespace Qingjian.Staff.Practice.Bases;

internal sealed class CancelBooking : ActOn<BaseBooking, ReasonRequest>
{
    public override Task<bool> Useful(BaseBooking entity, Work work) => Task.FromResult(work.Now < entity.EndsAt);

    public override Task<Refusal?> Do(BaseBooking entity, ReasonRequest request, Work work) =>
        Task.FromResult(work.Now < entity.EndsAt ? null : Refusal.Of("booking-over", "预约的时段已经过去，不用取消。"));
}
