using Qingjian.Judgement.Instruments;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Monitoring.Judging.Quality;
using Qingjian.Registry.Contract;
using LimitPeriod = Qingjian.Judgement.Limits.LimitPeriod;
using PeriodKind = Qingjian.Monitoring.Contract.PeriodKind;

namespace Qingjian.Monitoring.Counting.Transmission;

/// <summary>Which closed days of which outlets were touched since a daily count last ran: by hour values that came or changed, by accepted marks, by
/// reviews, by a logger that was bound afterwards, by an import.</summary>
internal sealed class TouchedDays(MonitoringDb db, GatewayDb gateway, IReadings readings, IStations stations)
{
    private const int ChangesAtOnce = 20_000,
        MaxDaysBack = 400;

    /// <param name="Days">Outlets by day.</param>
    /// <param name="Closed">Last day closed before this run.</param>
    /// <param name="First">First day on which the program was receiving data.</param>
    /// <param name="Cursor">Position reached in the list of changes.</param>
    public sealed record TouchedResult(IReadOnlyDictionary<DateOnly, HashSet<string>> Days, DateOnly Closed, DateOnly First, long Cursor);

    public static string ClosedKey(string name) => $"{name}-closed";

    public static string FirstKey(string name) => $"{name}-since";

    /// <param name="name">Name of the count.</param>
    /// <param name="last">The last day that is to be closed now.</param>
    /// <param name="ct">Cancels.</param>
    /// <param name="includeMinutes">Minute, day and imported values touch a day too.</param>
    public async Task<TouchedResult> FindTouched(string name, DateOnly last, CancellationToken ct, bool includeMinutes = false)
    {
        var states = await db.States.AsNoTracking().ToDictionaryAsync(state => state.Key, state => state.Value, ct);
        var closed = states.TryGetValue(ClosedKey(name), out var known) ? DateOnly.FromDayNumber((int)known) : await FindInitialClosedDay(last, ct);
        var first = states.TryGetValue(FirstKey(name), out var since) ? DateOnly.FromDayNumber((int)since) : db.Today;
        var days = new Dictionary<DateOnly, HashSet<string>>();
        var cursor = states.GetValueOrDefault($"{name}-cursor");
        while (readings.ListChanges(cursor, ChangesAtOnce) is { Count: > 0 } changes)
        {
            foreach (var change in changes)
            {
                var day = BeijingTime.DayOf(change.Time);
                if (
                    !(change.Kind == PeriodKind.Hour || (includeMinutes && change.Kind is PeriodKind.Minute or PeriodKind.Day))
                    || day > closed
                    || stations.Find(change.Mn) is not { } station
                )
                    continue;
                foreach (var binding in station.Bindings.Where(binding => binding.IsValidOn(day)))
                    AddOutlet(day, binding.OutletId);
            }
            cursor = changes[^1].Position;
        }
        var after = DateTimeOffset.FromUnixTimeMilliseconds(states.GetValueOrDefault($"{name}-decided"));
        foreach (
            var mark in await db
                .Marks.AsNoTracking()
                .Where(mark => mark.AcceptedAt > after || mark.EndedAt > after)
                .Select(mark => new
                {
                    mark.OutletId,
                    mark.FromAt,
                    mark.ToAt,
                })
                .ToListAsync(ct)
        )
            for (var day = BeijingTime.DayOf(mark.FromAt); day <= closed && BeijingTime.StartOf(day) < mark.ToAt; day = day.AddDays(1))
                AddOutlet(day, mark.OutletId);
        foreach (
            var check in await db.Set<QualityCheck>()
                .AsNoTracking()
                .Where(check => (check.AcceptedAt > after || check.EndedAt > after) && check.TouchedFrom != null)
                .Select(check => new
                {
                    check.OutletId,
                    check.TouchedFrom,
                    check.TouchedTo,
                })
                .ToListAsync(ct)
        )
            for (var day = BeijingTime.DayOf(check.TouchedFrom!.Value); day <= closed && BeijingTime.StartOf(day) < check.TouchedTo; day = day.AddDays(1))
                AddOutlet(day, check.OutletId);
        // A passed check counts as the last calibration for later out-of-control hours, so it touches its day although no period changes.
        foreach (
            var check in await db.Set<QualityCheck>()
                .AsNoTracking()
                .Where(check => (check.AcceptedAt > after || check.EndedAt > after) && check.Result == InstrumentCheckResult.Passed)
                .Select(check => new { check.OutletId, check.MadeOn })
                .ToListAsync(ct)
        )
            if (BeijingTime.DayOf(check.MadeOn) is var checkDay && checkDay <= closed && checkDay >= closed.AddDays(-MaxDaysBack))
                AddOutlet(checkDay, check.OutletId);
        foreach (
            var review in await db
                .Reviews.AsNoTracking()
                .Where(review => review.At > after)
                .Select(review => new { review.OutletId, review.StartAt })
                .ToListAsync(ct)
        )
            if (BeijingTime.DayOf(review.StartAt) is var day && day <= closed)
                AddOutlet(day, review.OutletId);
        foreach (var state in states.Where(each => each.Value > after.ToUnixTimeMilliseconds()))
            if (state.Key.Split(' ') is [JudgementState.BoundLate, var outletId, var firstBound, var lastBound])
                for (var day = DayOf(firstBound); day <= closed && day <= DayOf(lastBound); day = day.AddDays(1))
                    AddOutlet(day, outletId);
        // The count over all outlets skips outlets without a logger, so their imported days are included here up to the last day.
        foreach (var span in includeMinutes ? await gateway.ImportedSpans.AsNoTracking().Where(span => span.JudgedAt >= after).ToListAsync(ct) : [])
            for (var day = span.FirstDay; day <= last && day <= span.LastDay; day = day.AddDays(1))
                AddOutlet(day, span.OutletId);
        return new(days, closed, first, cursor);

        static DateOnly DayOf(string number) => DateOnly.FromDayNumber(int.Parse(number, CultureInfo.InvariantCulture));

        void AddOutlet(DateOnly day, string outlet)
        {
            if (!days.TryGetValue(day, out var outlets))
                days[day] = outlets = new(StringComparer.Ordinal);
            outlets.Add(outlet);
        }
    }

    /// <summary>Remembers how far a count came.</summary>
    public async Task SaveProgress(string name, TouchedResult found, DateTimeOffset decided, CancellationToken ct)
    {
        foreach (
            var (key, value) in new[]
            {
                (ClosedKey(name), (long)found.Closed.DayNumber),
                (FirstKey(name), found.First.DayNumber),
                ($"{name}-cursor", found.Cursor),
                ($"{name}-decided", decided.ToUnixTimeMilliseconds()),
            }
        )
            await db.SavePosition(key, value, ct);
    }

    // The first run ever takes up the days that were judged already; there are none in an empty installation.
    private async Task<DateOnly> FindInitialClosedDay(DateOnly last, CancellationToken ct) =>
        await new JudgedRows(db).FindFirstSlot(LimitPeriod.Hour, ct) is { } slot
        && DateOnly.FromDateTime(JudgedRow.StartOf(LimitPeriod.Hour, slot)) is var day
        && day <= last
            ? day.AddDays(-1)
            : last;
}
