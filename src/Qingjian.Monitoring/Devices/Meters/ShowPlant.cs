using Qingjian.Judgement;
using Qingjian.Judgement.Electricity;

namespace Qingjian.Monitoring.Devices.Meters;

/// <summary>One enterprise's meters over a day: power, states, linkages and what was found; and its electricity by day.</summary>
internal static class ShowPlant
{
    internal sealed record Point(DateTimeOffset At, decimal Kw);

    /// <param name="Kwh">Of the day so far.</param>
    internal sealed record MeterView(ListMeters.Row Meter, decimal Kwh, decimal Covered, IReadOnlyList<Point> Points, IReadOnlyList<MeterSpan> Spans);

    internal sealed record LinkageView(
        string Id,
        string Name,
        IReadOnlyList<string> Production,
        IReadOnlyList<string> Treatment,
        LinkageRelation Relation,
        int LeadMinutes,
        int LagMinutes,
        long Version
    );

    /// <param name="ProductionKwh">All production meters together.</param>
    internal sealed record DayView(DateOnly Day, decimal ProductionKwh, decimal TreatmentKwh);

    internal sealed record Plant(
        string EnterpriseId,
        string EnterpriseName,
        DateOnly Day,
        DateTimeOffset From,
        DateTimeOffset Until,
        IReadOnlyList<MeterView> Meters,
        IReadOnlyList<LinkageView> Linkages,
        IReadOnlyList<ListViolations.Row> Violations,
        IReadOnlyList<DayView> Days
    );

    public static void Map(RouteGroupBuilder meters) =>
        meters.MapGet("/plants/{enterpriseId}", Handle).Requires(Permission.ReadReadings).WithSummary("一家企业的用电监控");

    /// <param name="enterpriseId">The enterprise.</param>
    /// <param name="day">Beijing day; without it the last 24 hours.</param>
    private static async Task<Outcome<Plant>> Handle(
        string enterpriseId,
        MonitoringDb db,
        MeterPower power,
        Rulebook book,
        CancellationToken ct,
        DateOnly? day = null
    )
    {
        var meters = await db.Set<MeterPoint>()
            .AsNoTracking()
            .Where(m => m.EnterpriseId == enterpriseId && m.RetiredAt == null)
            .OrderBy(m => m.Kind)
            .ThenBy(m => m.Name)
            .ToListAsync(ct);
        if (meters.Count == 0)
            return Refusal.NotFound;
        var now = db.Now;
        var from = day is { } asked ? BeijingTime.StartOf(asked) : now.AddDays(-1);
        var until = day is null || from.AddDays(1) > now ? now : from.AddDays(1);
        if (from >= now)
            return Refusal.OfField("day-ahead", "day", "所选日期尚未到来，请选择今天或以前的日期。");
        var shownDay = BeijingTime.DayOf(until.AddTicks(-1));
        if (book.ElectricityOn(shownDay) is not { } rule)
            return Refusal.Of("no-rule-on-day", $"{shownDay:yyyy-MM-dd}没有施行中的用电监控设置，请另选日期。");
        var powerByMeter = power.ReadPower(meters, from, until, rule);
        var rows = ListMeters.ToLiveRows(meters, now, power, book, db.Caller);
        var views = meters
            .Select(
                (meter, at) =>
                {
                    var meterReadings = powerByMeter[meter.Id];
                    var energy = Energy.Between(meterReadings, from, until, rule);
                    return new MeterView(
                        rows[at],
                        energy.Kwh,
                        energy.Covered,
                        [.. meterReadings.Where(each => each.At >= from).Select(each => new Point(each.At, decimal.Round(each.Kw, 2)))],
                        MeterStates.BuildSpans(meterReadings, meter.Thresholds, from, until, rule)
                    );
                }
            )
            .ToList();
        var linkages = await db.Set<MeterLinkage>()
            .AsNoTracking()
            .Where(each => each.EnterpriseId == enterpriseId && each.RetiredAt == null)
            .OrderBy(each => each.Name)
            .ToListAsync(ct);
        var violations = await db.Set<LinkageViolation>()
            .AsNoTracking()
            .Where(each => each.EnterpriseId == enterpriseId && each.WithdrawnAt == null && each.FromAt < until && each.ToAt > from)
            .OrderByDescending(each => each.FromAt)
            .ToListAsync(ct);
        return new Plant(
            enterpriseId,
            meters[0].EnterpriseName,
            shownDay,
            from.ToOffset(BeijingTime.Offset),
            until.ToOffset(BeijingTime.Offset),
            views,
            [
                .. linkages.Select(each => new LinkageView(
                    each.Id,
                    each.Name,
                    each.Production,
                    each.Treatment,
                    each.Relation,
                    each.LeadMinutes,
                    each.LagMinutes,
                    each.Version
                )),
            ],
            [.. violations.Select(ListViolations.View)],
            await LoadDailyEnergy(enterpriseId, meters, shownDay, db, ct)
        );
    }

    private static async Task<IReadOnlyList<DayView>> LoadDailyEnergy(
        string enterpriseId,
        List<MeterPoint> meters,
        DateOnly last,
        MonitoringDb db,
        CancellationToken ct
    )
    {
        var first = last.AddDays(-30);
        var kinds = meters.ToDictionary(meter => meter.Id, meter => meter.Kind);
        var days = await db.Set<MeterDay>()
            .AsNoTracking()
            .Where(each => each.EnterpriseId == enterpriseId && each.Day >= first && each.Day <= last)
            .ToListAsync(ct);
        return
        [
            .. days.Where(each => kinds.ContainsKey(each.MeterId))
                .GroupBy(each => each.Day)
                .OrderBy(group => group.Key)
                .Select(group => new DayView(group.Key, SumKwh(group, MeterKind.Production), SumKwh(group, MeterKind.Treatment))),
        ];

        decimal SumKwh(IEnumerable<MeterDay> group, MeterKind kind) => decimal.Round(group.Where(each => kinds[each.MeterId] == kind).Sum(each => each.Kwh), 1);
    }
}
