namespace Qingjian.Staff.Practice.Bases;

internal sealed class AmendBase(StaffDb db) : EntityAction<TrainingBase, AmendBase.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("地址", MaxLength = 100)] string Address,
        [FormField("容量（人）")] int Seats,
        [FormField("实训项目", Optional = true, MaxLength = 500)] string? About = null
    ) : IRequest;

    public override async Task<Refusal?> Execute(TrainingBase entity, Request request, UnitOfWork work)
    {
        if (TrainingBase.CheckSeats(request.Seats) is { } unfit)
            return unfit;
        var upcomingBookings = await BaseBooking.QueryActive(db, work.Now).Where(each => each.BaseId == entity.Id).ToListAsync(work.Cancellation);
        if (BaseBooking.CountPeakSeats(upcomingBookings, work.Now) is var peakSeats && peakSeats > request.Seats)
            return Refusal.OfField("base-overbooked", "seats", $"某半天时段已预约{peakSeats}人，请先取消部分预约，再减少容量。");
        (entity.Address, entity.Seats, entity.About) = (UserInput.Line(request.Address), request.Seats, UserInput.Text(request.About));
        return null;
    }
}
