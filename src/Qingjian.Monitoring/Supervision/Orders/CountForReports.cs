using Qingjian.Judgement;
using Qingjian.Judgement.Exceedance;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Monitoring.Judging.Unjudged;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>Counts a period for a report from the same rows, and with the same definitions, as the pages show.</summary>
internal sealed class CountForReports(
    MonitoringDb db,
    Rulebook book,
    IDivisions divisions,
    ListSilences silences,
    FindUnjudged unjudged,
    IStations stations,
    IReadings readings
) : ISupervisionFigures
{
    public async Task<SupervisionFigures> Count(string division, DateOnly from, DateOnly to, CancellationToken ct)
    {
        var (area, since, until) = (DivisionScope.Prefix(division), BeijingTime.StartOf(from), BeijingTime.StartOf(to.AddDays(1)));
        var verdicts = await db
            .Verdicts.AsNoTracking()
            .Where(VerdictRecord.IsSingle)
            .Where(v =>
                v.Division.StartsWith(area) && v.SupersededAt == null && v.Outcome == VerdictOutcome.Exceeded && v.StartAt >= since && v.StartAt < until
            )
            .Select(v => new
            {
                v.EnterpriseId,
                v.EnterpriseName,
                v.Division,
                v.Factor,
                v.FactorName,
                v.Period,
                v.StartAt,
                v.Multiple,
            })
            .ToListAsync(ct);
        var issued = await db
            .Orders.AsNoTracking()
            .Where(OrderMeasures.ByKey["issued"].Counts)
            .Where(o => o.Division.StartsWith(area) && o.IssuedAt >= since && o.IssuedAt < until)
            .Select(o => o.IssuedAt)
            .ToListAsync(ct);
        var alarms = await db
            .Alarms.AsNoTracking()
            .Where(a => a.Division.StartsWith(area) && a.At >= since && a.At < until)
            .Select(a => new { a.At, a.AcknowledgedAt })
            .ToListAsync(ct);
        var waitMinutes = alarms
            .Where(a => a.AcknowledgedAt is not null)
            .Select(a => (a.AcknowledgedAt!.Value - a.At).TotalMinutes.ToDecimal())
            .Order()
            .ToList();

        var query = new ListQuery(Division: division, From: from, To: to);
        var byClass = await OrderStatistics.Read(query, StatisticsBy.Class, db, book, divisions, ct);
        var silentLoggers = await silences.ListRows(query, ct);
        // Future days must not be shown as days without exceedance.
        var today = db.Today;
        var daysReceived = await db
            .DayTransmissions.Where(day => day.SupersededAt == null && day.Division.StartsWith(area) && day.Day >= from && day.Day <= to && day.Received > 0)
            .Select(day => day.Day)
            .Distinct()
            .ToListAsync(ct);
        var daysWithoutData = await FindDaysWithoutData(area, daysReceived, from, to < today ? to : today, ct);
        var days = Enumerable
            .Range(0, Math.Max(0, (to < today ? to : today).DayNumber - from.DayNumber + 1))
            .Select(at => from.AddDays(at))
            .Select(day =>
            {
                var dayVerdicts = verdicts.Where(v => BeijingTime.DayOf(v.StartAt) == day).ToList();
                return new DayFigures(
                    day,
                    dayVerdicts.Count,
                    dayVerdicts.Select(v => v.EnterpriseId).Distinct().Count(),
                    issued.Count(at => BeijingTime.DayOf(at) == day)
                )
                {
                    NothingArrived = daysWithoutData.Contains(day),
                };
            });
        return new(
            byClass.Sum.ToFigures(),
            [.. byClass.Rows.Select(row => row.ToFigures())],
            await Table(query, StatisticsBy.Trigger, ct),
            await Table(query, StatisticsBy.County, ct),
            [.. days],
            [
                .. verdicts
                    .GroupBy(v => v.Factor)
                    .Select(g => new FactorFigures(g.Key, g.First().FactorName, g.Count()))
                    .OrderByDescending(f => f.Exceeded)
                    .ThenBy(f => f.Factor, StringComparer.Ordinal),
            ],
            [
                .. verdicts
                    .Where(v => v.EnterpriseId is not null)
                    .GroupBy(v => v.EnterpriseId!)
                    .Select(g => new EnterpriseFigures(
                        g.Key,
                        g.First().EnterpriseName,
                        g.First().Division,
                        divisions.NameOf(g.First().Division),
                        [.. g.Select(v => v.FactorName).Distinct()],
                        g.Count(v => v.Period != Judgement.Limits.LimitPeriod.Day),
                        g.Count(v => v.Period == Judgement.Limits.LimitPeriod.Day),
                        g.Max(v => v.Multiple)
                    ))
                    .OrderByDescending(e => e.Days)
                    .ThenByDescending(e => e.Hours)
                    .ThenBy(e => e.Name, StringComparer.Ordinal),
            ],
            verdicts.Count(v => v.Period != Judgement.Limits.LimitPeriod.Day),
            verdicts.Count(v => v.Period == Judgement.Limits.LimitPeriod.Day),
            silentLoggers.Count,
            silentLoggers.Sum(logger => logger.Hours),
            alarms.Count,
            waitMinutes.Count,
            waitMinutes.Count == 0 ? null : Math.Round(waitMinutes[waitMinutes.Count / 2], 1)
        )
        {
            Unjudged = (await unjudged.ListOpen(division, ct)).Count(one => one.Shown.Any(each => each.Row.FirstDay <= to && each.Row.LastDay >= from)),
            NothingArrived = verdicts.Count == 0 && !await HasData(area, from, to, ct),
        };
    }

    public CountedFigures ExplainCounts(SupervisionFigures figures, string division, DateOnly from, DateOnly to)
    {
        var query = new ListQuery(Division: division, From: from, To: to);
        var days = OrderStatistics.BuildListQuery(query, default, "");
        // A report made by an earlier version has no counts for the last two columns.
        var columns = figures.Orders is { AnswerNotDue: 0, CloseNotDue: 0 } ? ..^2 : Range.All;
        return new(
            [
                new("小时超标", figures.HoursExceeded, "次", "小时均值判定为超标、至今有效的次数", $"/verdicts?state=exceeded&period=hour&single=true&{days}"),
                new(
                    "按日判定超标",
                    figures.DaysExceeded,
                    "天次",
                    "日均值超标，或焚烧炉炉温偏低、监测设备维护超时被判定为超标，且至今有效的次数，每个因子每天计一次",
                    $"/verdicts?state=exceeded&period=day&single=true&{days}"
                ),
                new("断线数采仪", figures.Silences, "台", "数据传输中断过的数采仪，同一台计一次", $"/links/silences?{days}"),
                new("报警", figures.Alarms, "条", "值守平台收到的报警", $"/duty/alarms?{days}"),
                new("已处置报警", figures.AlarmsAnswered, "条", "其中值班人员已处置或随督办单结束的", $"/duty/alarms?state=answered&{days}"),
            ],
            [
                .. figures.ByClass.Select(each => Row(each, StatisticsBy.Class)),
                .. figures.ByCounty.Select(each => Row(each, StatisticsBy.County)),
                Row(figures.Orders, default),
            ]
        );

        FigureRow Row(OrderFigures group, StatisticsBy by) =>
            new(
                group.Name,
                [
                    .. new[]
                    {
                        ("issued", group.Issued),
                        ("needed", group.Needed),
                        ("answered", group.Answered),
                        ("onTime", group.OnTime),
                        ("closed", group.Closed),
                        ("answerNotDue", group.AnswerNotDue),
                        ("closeNotDue", group.CloseNotDue),
                    }
                        .Take(columns)
                        .Select(each => OrderMeasures.BuildFigure(each.Item1, each.Item2, OrderStatistics.BuildListQuery(query, by, group.Key))),
                ],
                group.AnsweredRate,
                group.OnTimeRate,
                group.ClosedRate
            );
    }

    // Halving the period finds a long gap with few queries.
    private async Task<List<DateOnly>> FindDaysWithoutData(string area, List<DateOnly> daysReceived, DateOnly from, DateOnly to, CancellationToken ct)
    {
        var count = Math.Max(0, to.DayNumber - from.DayNumber + 1);
        if (count == 0 || !(daysReceived.Exists(day => day >= from && day <= to) || await HasData(area, from, to, ct)))
            return [.. Enumerable.Range(0, count).Select(at => from.AddDays(at))];
        if (count == 1)
            return [];
        var middle = from.AddDays(count / 2);
        var earlier = await FindDaysWithoutData(area, daysReceived, from, middle.AddDays(-1), ct);
        earlier.AddRange(await FindDaysWithoutData(area, daysReceived, middle, to, ct));
        return earlier;
    }

    // Checks several sources, because days are counted only when they have ended, and readings are not kept for ever.
    private async Task<bool> HasData(string area, DateOnly from, DateOnly to, CancellationToken ct)
    {
        var (since, until) = (BeijingTime.StartOf(from), BeijingTime.StartOf(to.AddDays(1)));
        PeriodKind[] kinds = [PeriodKind.Hour, PeriodKind.Day, PeriodKind.Minute];
        return await db.DayTransmissions.AnyAsync(day => day.Division.StartsWith(area) && day.Day >= from && day.Day <= to && day.Received > 0, ct)
            || await db.Verdicts.AnyAsync(v => v.Division.StartsWith(area) && v.StartAt >= since && v.StartAt < until, ct)
            || stations.All.Any(station =>
                station.Division.StartsWith(area, StringComparison.Ordinal)
                && kinds.Any(kind => readings.FindLatest(station.Mn, kind, since, until) is not null)
            );
    }

    private async Task<List<OrderFigures>> Table(ListQuery query, StatisticsBy by, CancellationToken ct) =>
        [.. (await OrderStatistics.Read(query, by, db, book, divisions, ct)).Rows.Select(row => row.ToFigures())];
}
