using Qingjian.Staff.Training;

namespace Qingjian.Staff.Practice.Bases;

/// <summary>预约: the head of a unit books seats for half a day or a whole day. Free seats are granted without approval.</summary>
internal static class BookBase
{
    internal sealed record Request(
        string BaseId,
        [FormField("日期", DaysAhead = 365, Code = "booking-day")] DateOnly Day,
        [FormField("时段")] BookedPart Part,
        [FormField<BaseBooking>] int People,
        [FormField<BaseBooking>(Example = "例如：污水处理厂现场检查")] string Purpose
    );

    internal sealed record Booked(string Id);

    public static async Task<Outcome<Booked>> Handle(Request request, StaffDb db, Units units, Workflow<BaseBooking> workflow, CancellationToken ct)
    {
        var today = db.Today;
        if (FormFields.Validate(request, db.Today) is { } fault)
            return fault;
        if (request.People < 1)
            return Refusal.OfField("booking-people", "people", "人数至少为1。");
        var unit = await units.GetCallerUnitName(ct);
        // Each lost race means that somebody else has booked; the seats are counted again.
        while (true)
            try
            {
                return await Book(request, unit, db, workflow, ct);
            }
            catch (DbUpdateConcurrencyException)
            {
                await db.DiscardChanges();
            }
    }

    private static async Task<Outcome<Booked>> Book(Request request, string unit, StaffDb db, Workflow<BaseBooking> workflow, CancellationToken ct)
    {
        if (await db.Set<TrainingBase>().FirstOrDefaultAsync(each => each.Id == request.BaseId, ct) is not { } site)
            return Refusal.NotFound;
        if (!site.CanBeBookedBy(db.Caller))
            return Refusal.Of("booking-base", "该基地已经停用，或只接待其辖区内的单位，请另选基地。");
        var noon = BeijingTime.StartOf(request.Day) + BaseBooking.HalfDay;
        var starts = request.Part == BookedPart.Afternoon ? noon : noon - BaseBooking.HalfDay;
        var ends = request.Part == BookedPart.Morning ? noon : noon + BaseBooking.HalfDay;
        if (ends <= db.Now)
            return Refusal.OfField("booking-past", "part", "今天上午的时段已过，请另选时段。");
        var overlapping = await BaseBooking.QueryActive(db, starts).Where(each => each.BaseId == site.Id && each.StartsAt < ends).ToListAsync(ct);
        if (overlapping.Exists(each => each.Division == db.Caller.DivisionCode && each.Unit == unit))
            return Refusal.OfField("booking-twice", "part", "本单位已经预约了该时段；如需修改人数，请先取消原来的预约。");
        if (site.Seats - BaseBooking.CountPeakSeats(overlapping, starts) is var freeSeats && freeSeats < request.People)
            return Refusal.OfField("booking-full", "people", $"该时段剩余{Math.Max(0, freeSeats)}个名额，请减少人数，或另选时段。");
        var booking = new BaseBooking
        {
            Id = NewId.Make(),
            Division = db.Caller.DivisionCode,
            BaseId = site.Id,
            BaseName = site.Name,
            Unit = unit,
            Part = request.Part,
            StartsAt = starts,
            EndsAt = ends,
            People = request.People,
            Purpose = UserInput.Line(request.Purpose),
            BookedByName = db.Caller.Name,
        };
        // Marks the base as changed, so it is written with the booking on the version read before the count: of two simultaneous bookings, in any process, one
        // fails.
        db.Entry(site).Property(each => each.Seats).IsModified = true;
        await workflow.Commit(booking, workflow.BeginCreate(booking, "book", $"{unit}预约{request.People}人", ct));
        return new Booked(booking.Id);
    }
}
