namespace Qingjian.Staff.Practice.Bases;

internal enum BaseBookingState
{
    [Label("已预约", Tone.Accent)]
    Booked,

    [Label("已取消", Tone.Paused)]
    Cancelled,
}

internal enum BookedPart
{
    [Label("上午")]
    Morning,

    [Label("下午")]
    Afternoon,

    [Label("全天")]
    WholeDay,
}

/// <summary>预约: seats of a base for one unit. The division is that of the unit.</summary>
internal sealed class BaseBooking : IStateful<BaseBookingState>
{
    public static readonly TimeSpan HalfDay = TimeSpan.FromHours(12);

    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string BaseId { get; init; }
    public required string BaseName { get; init; }
    public required string Unit { get; init; }
    public BookedPart Part { get; init; }

    /// <summary>Midnight or noon; the end is the first instant after the booked period.</summary>
    public DateTimeOffset StartsAt { get; init; }
    public DateTimeOffset EndsAt { get; init; }

    [FormField("人数")]
    public int People { get; init; }

    [FormField("实训内容", MaxLength = 100)]
    public required string Purpose { get; init; }
    public required string BookedByName { get; init; }
    public BaseBookingState State { get; set; }
    public long Version { get; set; }

    /// <summary>The bookings of all units that hold seats after an instant.</summary>
    public static IQueryable<BaseBooking> QueryActive(StaffDb db, DateTimeOffset after) =>
        db.Set<BaseBooking>().IgnoreQueryFilters().AsNoTracking().Where(each => each.State == BaseBookingState.Booked && each.EndsAt > after);

    public static int CountSeatsTaken(IEnumerable<BaseBooking> bookings, DateTimeOffset at) =>
        bookings.Where(each => each.StartsAt <= at && at < each.EndsAt).Sum(each => each.People);

    /// <summary>The most seats that the bookings take at once, from an instant on.</summary>
    public static int CountPeakSeats(IReadOnlyList<BaseBooking> bookings, DateTimeOffset from) =>
        bookings.Select(each => each.StartsAt).Where(at => at > from).Append(from).Max(at => CountSeatsTaken(bookings, at));

    public InboxSummary DescribeForInbox() =>
        new(
            "base-booking",
            "基地预约",
            $"{BaseName} {BeijingTime.InChinese(BeijingTime.DayOf(StartsAt))}{Part.InChinese()}",
            Unit,
            State.InChinese(),
            $"/base-bookings/{Id}"
        );
}
