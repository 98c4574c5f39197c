namespace Qingjian.Staff.Practice.Bases;

internal sealed class CancelBooking : ActOn<BaseBooking, Reasoned>
{
    public override Task<bool> Useful(BaseBooking thing, Work work) => Task.FromResult(work.Now < thing.EndsAt);

    public override Task<Refusal?> Do(BaseBooking thing, Reasoned ask, Work work) =>
        Task.FromResult(work.Now < thing.EndsAt ? null : Refusal.Of("booking-over", "预约的时段已经过去，不用取消。"));
}
