using Qingjian.Monitoring.Devices.Meters.Controls;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Platform.Core.Overview;

namespace Qingjian.Monitoring.Supervision.Today;

/// <summary>近 30 天超限小时: each day with a link to its hours, and the days of heavy-pollution warnings.</summary>
internal static class ShowMonth
{
    private const int Length = 30;

    /// <param name="Air">Hours of waste gas above a limit.</param>
    /// <param name="Water">Hours of waste water.</param>
    /// <param name="Behind">Both together, with a link to them; null for a day without data.</param>
    internal sealed record DayHours(DateOnly Day, int Air, int Water, Figure? Behind);

    /// <summary>重污染天气预警 with production ordered down.</summary>
    internal sealed record Warning(DateOnly From, DateOnly To, string Level, string Path);

    /// <param name="Mean">Of the days that are over; null before the first.</param>
    internal sealed record Month(IReadOnlyList<DayHours> Days, decimal? Mean, IReadOnlyList<Warning> Warnings);

    public static void Map(RouteGroupBuilder overview) => overview.MapGet("/month", Handle).Requires(Permission.ReadOrders).WithSummary("本月概况");

    private static Task<Ok<Month>> Handle(MonitoringDb db, CancellationToken ct, string? division = null) =>
        db.Shared($"month {division}", () => Read(db, division, ct), ct);

    private static async Task<Ok<Month>> Read(MonitoringDb db, string? division, CancellationToken ct)
    {
        var today = db.Today;
        var (from, since) = (today.AddDays(1 - Length), BeijingTime.StartOf(today.AddDays(1 - Length)));
        var hours = await db
            .Verdicts.AsNoTracking()
            .InDivision(division)
            .Where(HoursOver.IsOverLimit)
            .Where(v => v.StartAt >= since)
            .Select(v => new { v.StartAt, v.Factor })
            .ToListAsync(ct);
        var first = await db
            .DayTransmissions.AsNoTracking()
            .InDivision(division)
            .Where(row => row.SupersededAt == null && row.Day >= from)
            .OrderBy(row => row.Day)
            .Select(row => (DateOnly?)row.Day)
            .FirstOrDefaultAsync(ct)
            ?? today.AddDays(-1);
        var byDay = hours.ToLookup(hour => BeijingTime.DayOf(hour.StartAt), hour => hour.Factor.StartsWith('w'));
        var days = Enumerable.Range(0, Length).Select(at => BuildDay(from.AddDays(at))).ToList();
        var endedDays = days.Where(day => day.Behind is not null && day.Day < today).ToList();
        return TypedResults.Ok(
            new Month(
                days,
                endedDays.Count == 0 ? null : decimal.Round(endedDays.Average(day => day.Behind!.Value!.Value), 1),
                await ListWarnings(db, since, ct)
            )
        );

        DayHours BuildDay(DateOnly day)
        {
            var water = byDay[day].Count(isWater => isWater);
            var all = byDay[day].Count();
            var query = string.Create(CultureInfo.InvariantCulture, $"from={day:yyyy-MM-dd}&to={day:yyyy-MM-dd}{StageSpan.FormatDivisionQuery('&', division)}");
            return new(day, all - water, water, day < first && all == 0 ? null : HoursOver.BuildFigure(all, query));
        }
    }

    private static async Task<List<Warning>> ListWarnings(MonitoringDb db, DateTimeOffset since, CancellationToken ct)
    {
        var now = db.Now;
        return (
            await ReadControl
                .QueryVisible(db)
                .AsNoTracking()
                .Where(order => order.Kind == ControlKind.HeavyPollution && order.ToAt > since && order.FromAt <= now)
                .OrderBy(order => order.FromAt)
                .ToListAsync(ct)
        ).ConvertAll(order => new Warning(
            BeijingTime.DayOf(order.FromAt),
            BeijingTime.DayOf(order.ToAt.AddTicks(-1)),
            ControlWords.Describe(order.Level),
            $"/control-orders/{order.Id}"
        ));
    }
}
