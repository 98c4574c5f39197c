using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Monitoring.Judging.Unjudged;
using Qingjian.Monitoring.Supervision.Latest;
using Qingjian.Monitoring.Supervision.Orders;
using Qingjian.Platform.Core.Overview;

namespace Qingjian.Monitoring.Supervision.Today;

/// <summary>今天与平日: how the city stands now, and how the day goes beside the last same weekdays.</summary>
internal static class CompareToday
{
    /// <summary>One number that is followed over the day.</summary>
    /// <param name="Key">over, online or issued.</param>
    /// <param name="Title">Chinese.</param>
    /// <param name="Now">Null when there is nothing to count from.</param>
    /// <param name="Unit">件, %.</param>
    /// <param name="Line">The number at the end of each hour of today that is over.</param>
    /// <param name="Low">The least that is usual at the end of each hour; empty while there are no same weekdays to compare with.</param>
    /// <param name="High">The greatest.</param>
    /// <param name="Behind">The rows counted, or for a rate those that are missing from it.</param>
    internal sealed record Measure(
        string Key,
        string Title,
        decimal? Now,
        string Unit,
        IReadOnlyList<decimal> Line,
        IReadOnlyList<decimal> Low,
        IReadOnlyList<decimal> High,
        Figure Behind
    );

    /// <param name="Over">Outlets whose newest hour lies above a limit.</param>
    /// <param name="Overdue">Orders whose answer is late.</param>
    /// <param name="Outlets">Outlets with a logger.</param>
    /// <param name="Enterprises">Their enterprises.</param>
    /// <param name="Until">End of the newest hour that came; null before the first.</param>
    /// <param name="Days">The same weekdays that the usual numbers are taken from.</param>
    /// <param name="Unjudged">Outlets with values that nobody judges.</param>
    /// <param name="Compared">Outlets whose newest hour arrived and was compared with a limit.</param>
    internal sealed record Today(
        Figure Over,
        Figure Overdue,
        int Outlets,
        int Enterprises,
        DateTimeOffset? Until,
        IReadOnlyList<Measure> Measures,
        IReadOnlyList<DateOnly> Days,
        Figure Unjudged,
        int Compared
    );

    public static void Map(RouteGroupBuilder overview) => overview.MapGet("/today", Handle).Requires(Permission.ReadOrders).WithSummary("今天与平日的对比");

    private static Task<Ok<Today>> Handle(MonitoringDb db, GatherLatest gather, FindUnjudged unjudged, CancellationToken ct, string? division = null) =>
        db.Shared($"today {division}", () => Read(db, gather, unjudged, division, ct), ct);

    private static async Task<Ok<Today>> Read(MonitoringDb db, GatherLatest gather, FindUnjudged unjudged, string? division, CancellationToken ct)
    {
        var (now, today) = (db.Now, db.Today);
        var sameWeekdays = UsualDay.ListSameWeekdays(today).ToList();
        var since = BeijingTime.StartOf(sameWeekdays[^1]);
        var cellsByDay = (
            await db
                .DayTransmissions.AsNoTracking()
                .InDivision(division)
                .Where(row => row.SupersededAt == null && sameWeekdays.Contains(row.Day))
                .Select(row => new { row.Day, row.Cells })
                .ToListAsync(ct)
        ).ToLookup(row => row.Day, row => row.Cells);
        // A weekday without any data must not count as a day without exceedance.
        var days = sameWeekdays.Where(cellsByDay.Contains).ToList();
        var over = await UsualDay.Count(
            db.Verdicts.AsNoTracking().InDivision(division).Where(HoursOver.IsOverLimit).Where(v => v.StartAt >= since).Select(v => v.StartAt),
            days.Append(today),
            ct
        );
        var issued = await UsualDay.Count(
            db.Orders.AsNoTracking().InDivision(division).Where(OrderMeasures.ByKey["issued"].Counts).Where(o => o.IssuedAt >= since).Select(o => o.IssuedAt),
            days.Append(today),
            ct
        );
        // Likewise, days before the installation issued its first order do not count as quiet days.
        var first = await db.Orders.AsNoTracking().MinAsync(order => (DateTimeOffset?)order.IssuedAt, ct);
        var daysWithOrders = days.FindAll(day => first is { } began && day >= BeijingTime.DayOf(began));
        var overdue = await db
            .Orders.AsNoTracking()
            .InDivision(division)
            .CountAsync(o => OrderStateMachine.WaitingStates.Contains(o.State) && o.DueAt < now, ct);
        var latest = await gather.ListRows(PeriodKind.Hour, division, ct);

        var area = StageSpan.FormatDivisionQuery('&', division);
        var query = string.Create(CultureInfo.InvariantCulture, $"from={today:yyyy-MM-dd}&to={today:yyyy-MM-dd}{area}");
        return TypedResults.Ok(
            new Today(
                new(
                    "超过限值",
                    latest.Count(row => row.State == LatestState.Over),
                    "个",
                    "最近一小时的数值超过限值的排放口",
                    $"/readings/latest?state=over{area}"
                ),
                new("督办逾期", overdue, "件", "反馈期限已过、仍未反馈的督办单", $"/orders?overdue=true{area}"),
                latest.Count,
                latest.Select(row => row.EnterpriseId).Distinct().Count(),
                latest.Max(row => row.At)?.AddHours(1),
                [
                    BuildCountMeasure("over", "高于限值小时数", "小时", over, days, HoursOver.BuildFigure((int)over[today][^1], query)),
                    BuildOnlineMeasure(latest, [.. days.Select(day => UsualDay.CalculateArrivalRates(cellsByDay[day]))], BeijingTime.ClockOf(now), area),
                    BuildCountMeasure("issued", "下发督办", "件", issued, daysWithOrders, OrderMeasures.BuildFigure("issued", (int)issued[today][^1], query)),
                ],
                days,
                ListUnjudged.BuildFigure((await unjudged.ListOpen(division, ct)).Count, area),
                latest.Count(row => row.State != LatestState.Stopped && row.Values.Any(value => value.Share is not null))
            )
        );

        Measure BuildCountMeasure(string key, string title, string unit, Dictionary<DateOnly, decimal[]> counts, List<DateOnly> usual, Figure behind)
        {
            var (low, high) = UsualDay.CalculateRange([.. usual.Select(day => counts[day])]);
            return new(key, title, behind.Value, unit, [.. counts[today].Take(BeijingTime.ClockOf(now).Hour)], low, high, behind);
        }
    }

    private static Measure BuildOnlineMeasure(List<LatestRow> latest, List<decimal[]> usual, DateTime clock, string area)
    {
        var running = latest.FindAll(row => row.State != LatestState.Stopped);
        var missing = running.Count(row => row.State == LatestState.Missing);
        var span = LatestSpan.Of(days: false, clock);
        var share = running.Count == 0 ? (decimal?)null : decimal.Round(100m * (running.Count - missing) / running.Count, 1);
        var line = new List<decimal>();
        for (var hour = clock.Date; share is not null && hour <= span.Due; hour = hour.AddHours(1))
            line.Add(hour == span.Due ? share.Value : decimal.Round(100m * running.Count(row => row.Came[span.IndexOf(hour)]) / running.Count, 1));
        var (low, high) = UsualDay.CalculateRange(usual);
        return new(
            "online",
            "数据到达率",
            share,
            "%",
            line,
            low,
            high,
            new("缺失", missing, "个", "应到的小时值尚未收到的排放口，停产的不计", $"/readings/latest?state=missing{area}")
        );
    }
}
