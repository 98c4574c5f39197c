namespace Qingjian.Staff.Practice.Bases;

/// <summary>停用: a base can be closed only after all its upcoming bookings have been cancelled.</summary>
internal sealed class CloseBase(StaffDb db) : EntityAction<TrainingBase, ReasonRequest>
{
    public override async Task<Refusal?> Guard(TrainingBase entity, UnitOfWork work) =>
        await BaseBooking.QueryActive(db, work.Now).CountAsync(each => each.BaseId == entity.Id, work.Cancellation) is > 0 and var upcomingCount
            ? Refusal.Of("base-booked", $"还有{upcomingCount}个预约未结束，请先取消。")
            : null;

    public override Task<Refusal?> Execute(TrainingBase entity, ReasonRequest request, UnitOfWork work) => Task.FromResult<Refusal?>(null);
}
