namespace Qingjian.Staff.Practice.Bases;

/// <summary>The bases that the caller sees, each with the seats that are free on the coming days.</summary>
internal static class ShowBases
{
    private const int DaysShown = 14;

    internal sealed record View(string Id, TrainingBaseKind Kind, string Name, string Address, int Seats, string About, TrainingBaseState State);

    /// <summary>Free seats; null for a half day that is over.</summary>
    internal sealed record FreeDay(DateOnly Day, int? Morning, int? Afternoon);

    /// <param name="Bookable">It is open, and the caller may book it.</param>
    internal sealed record Card(View Base, bool Bookable, IReadOnlyList<FreeDay> Days);

    public static View ToView(TrainingBase site) => new(site.Id, site.Kind, site.Name, site.Address, site.Seats, site.About, site.State);

    /// <param name="later">0 for the fortnight that begins today, 1 for the next.</param>
    public static async Task<Ok<List<Card>>> Handle(byte? later, StaffDb db, CancellationToken ct)
    {
        var (now, first) = (db.Now, db.Today.AddDays((later ?? 0) * DaysShown));
        var (from, until) = (BeijingTime.StartOf(first), BeijingTime.StartOf(first.AddDays(DaysShown)));
        var sites = await db.Set<TrainingBase>().AsNoTracking().OrderBy(each => each.Name).ToListAsync(ct);
        var bookings = (await BaseBooking.QueryActive(db, from).Where(each => each.StartsAt < until).ToListAsync(ct)).ToLookup(each => each.BaseId);
        return TypedResults.Ok(
            sites
                .OrderBy(site => (site.State, site.Kind))
                .Select(site => new Card(ToView(site), site.CanBeBookedBy(db.Caller), [.. ListFreeDays(site)]))
                .ToList()
        );

        IEnumerable<FreeDay> ListFreeDays(TrainingBase site) =>
            Enumerable
                .Range(0, DaysShown)
                .Select(first.AddDays)
                .Select(day => new FreeDay(
                    day,
                    CountFreeSeats(site, BeijingTime.StartOf(day)),
                    CountFreeSeats(site, BeijingTime.StartOf(day) + BaseBooking.HalfDay)
                ));

        int? CountFreeSeats(TrainingBase site, DateTimeOffset half) =>
            half + BaseBooking.HalfDay <= now ? null : site.Seats - BaseBooking.CountSeatsTaken(bookings[site.Id], half);
    }
}
