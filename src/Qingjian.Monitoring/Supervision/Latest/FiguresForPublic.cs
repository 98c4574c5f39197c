using Qingjian.Judgement.Exceedance;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Counting.Amounts;
using Qingjian.Monitoring.Counting.Transmission;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Monitoring.Judging.Unjudged;
using Qingjian.Monitoring.Supervision.Orders;
using Qingjian.Registry.Contract;
using LimitPeriod = Qingjian.Judgement.Limits.LimitPeriod;
using PeriodKind = Qingjian.Monitoring.Contract.PeriodKind;

namespace Qingjian.Monitoring.Supervision.Latest;

/// <summary>Selects from the readings and verdicts what the public may see: no device, no order, no person.</summary>
internal sealed class FiguresForPublic(GatherLatest latest, AmountRows amounts, MonitoringDb db, ISources sources) : IPublicFigures
{
    private const int Back = 30;
    private static readonly string[] Stopped = ["stopped", "flag-F", "no-discharge"];
    private static readonly string[] Exceeded = ["hour_exceeded", "hour_dispatch", "day_exceeded"];

    private sealed record Excess(
        string EnterpriseId,
        DateTimeOffset StartAt,
        string FactorName,
        LimitPeriod Period,
        decimal? Value,
        string? Limit,
        string? Unit
    );

    public async Task<IReadOnlyDictionary<string, string>> Standing(CancellationToken ct)
    {
        var worst = (await latest.Of(PeriodKind.Hour, null, ct)).DistinctBy(row => row.EnterpriseId).ToList();
        var idle = await sources.Enterprises([.. worst.Where(row => row.State == LatestState.Stopped).Select(row => row.EnterpriseId)], ct);
        return worst.ToDictionary(
            row => row.EnterpriseId,
            row =>
                row.State == LatestState.Over ? "高于限值"
                : idle.GetValueOrDefault(row.EnterpriseId) is { State: EnterpriseState.Closed } ? "关闭"
                : row.State.InChinese()
        );
    }

    public async Task<PublicFigures> Of(string enterpriseId, CancellationToken ct)
    {
        var rows = await latest.Of(PeriodKind.Hour, null, ct, enterpriseId);
        var duties = await sources.DutiesOf(rows.ConvertAll(row => row.Id), db.Today, ct);
        var closed = await sources.Enterprise(enterpriseId, ct) is { State: EnterpriseState.Closed };
        var year = db.Today.Year;
        var sums = await amounts.Of(RateLevel.Enterprise, year, null, null, ct, enterpriseId: enterpriseId);
        sums.RemoveAll(row => row.PermitTonnes is not > 0);
        return new(
            [
                .. rows.OrderBy(row => row.Code, StringComparer.Ordinal)
                    .Select(row => new PublicOutlet(
                        $"{row.Code} {row.Name}",
                        row.At,
                        row switch
                        {
                            { State: LatestState.NoLimit } => "小时值没有可比较的限值",
                            { State: LatestState.Unjudged } => "有的监测数据还没有判定",
                            { Values.Count: > 0 } => null,
                            { State: LatestState.Stopped } => closed ? "关闭" : "停产",
                            { At: not null } => "此后的小时数据尚未收到",
                            _ => "这段时间没有数据",
                        },
                        [
                            .. row
                                .Newest.Where(value => value.Limit is not null)
                                .Select(value => new PublicValue(
                                    ReadSource.NameOf(value.Code),
                                    value.Word is null ? value.Value : null,
                                    duties.GetValueOrDefault(row.Id)?.Factors.FirstOrDefault(factor => factor.Code == value.Code)?.Unit ?? "",
                                    value.Lower,
                                    value.Limit,
                                    value.Word
                                )),
                        ]
                    )),
            ],
            await Days(enterpriseId, rows, ct),
            [
                .. sums.Select(row => new PublicAmount(row.FactorName, decimal.Round(row.Total / 1000m, 3), row.PermitTonnes!.Value)
                {
                    Incomplete = row.Unreplaced > 0,
                }),
            ],
            sums.Count == 0 ? null : await amounts.LastDay(year, ct)
        );
    }

    public async Task<IReadOnlyList<PublicExceedance>> Exceeding(DateOnly from, DateOnly until, CancellationToken ct)
    {
        var (since, end) = (BeijingTime.StartOf(from), BeijingTime.StartOf(until.AddDays(1)));
        var over = await Over(db.Verdicts.Where(v => v.StartAt >= since && v.StartAt < end && !v.AwaitsReview), ct);
        var orders = (
            await db
                .Orders.Where(order => order.Day >= from && order.Day <= until && Exceeded.Contains(order.Trigger) && order.State != OrderState.Withdrawn)
                .Where(order => !db.CaseSeals.Any(seal => seal.ObjectId == order.Id))
                .Select(order => new
                {
                    order.EnterpriseId,
                    Answered = order.FirstAnsweredAt != null,
                    Closed = order.State == OrderState.Accepted || order.State == OrderState.Closed,
                })
                .ToListAsync(ct)
        ).ToLookup(order => order.EnterpriseId);
        return
        [
            .. over.GroupBy(v => v.EnterpriseId)
                .Select(same => new PublicExceedance(
                    same.Key,
                    [.. same.Select(v => BeijingTime.DayOf(v.StartAt)).Distinct().Order()],
                    Highest(same),
                    orders[same.Key].Count(),
                    orders[same.Key].Count(order => order.Answered),
                    orders[same.Key].Count(order => order.Closed)
                )),
        ];
    }

    private async Task<IReadOnlyList<PublicDay>> Days(string enterpriseId, List<LatestRow> shown, CancellationToken ct)
    {
        var outlets = shown.ConvertAll(row => row.Id);
        var today = db.Today;
        var from = today.AddDays(-Back);
        var since = BeijingTime.StartOf(from);
        var over = (await Over(db.Verdicts.Where(v => v.EnterpriseId == enterpriseId && v.StartAt >= since), ct)).ToLookup(v => BeijingTime.DayOf(v.StartAt));
        var days = await Judged(LimitPeriod.Day, outlets, from, ct);
        var hours = await Judged(LimitPeriod.Hour, [.. shown.Where(row => row.Medium == Medium.Air).Select(row => row.Id)], from, ct);
        var unjudged = await db.Set<UnjudgedFactor>().AsNoTracking().Where(row => outlets.Contains(row.SubjectId) && row.WaivedBy == null).ToListAsync(ct);
        return [.. Enumerable.Range(0, Back).Select(at => Day(from.AddDays(at)))];

        PublicDay Day(DateOnly day)
        {
            if (over[day].Any())
                return new(day, "over", Highest(over[day]));
            if (unjudged.Exists(row => row.FirstDay <= day && day <= row.LastDay))
                return new(day, "none", "有的监测数据还没有判定");
            // Most waste gas has hourly limits only, and so no verdict on its day.
            var ofDay = days[day].Select(each => (each.OutletId, each.Factor)).ToHashSet();
            var factors = days[day].Concat(hours[day].Where(each => !ofDay.Contains((each.OutletId, each.Factor)))).ToList();
            var lacking = factors
                .Where(each => UnjudgedFactor.IsPollutant(each.Factor))
                .GroupBy(each => (each.OutletId, each.Factor), each => each.Reason)
                .Where(same => same.All(why => why is { Outcome: VerdictOutcome.NotJudged, Code: not ("no-limit" or "exempt") } && !Stopped.Contains(why.Code)))
                .Select(same => $"{shown.First(row => row.Id == same.Key.OutletId).Code}{ReadSource.NameOf(same.Key.Factor)}")
                .Order(StringComparer.Ordinal)
                .ToList();
            return new(
                day,
                factors.Exists(each => each.Reason.Outcome == VerdictOutcome.Compliant) ? "good"
                    : factors.Count > 0 && factors.TrueForAll(each => Stopped.Contains(each.Reason.Code)) ? "stopped"
                    : "none",
                lacking.Count == 0 ? "" : $"{string.Join('、', lacking)}没有有效数据"
            );
        }
    }

    private async Task<ILookup<DateOnly, (string OutletId, string Factor, JudgedReason Reason)>> Judged(
        LimitPeriod period,
        List<string> outlets,
        DateOnly first,
        CancellationToken ct
    )
    {
        var start = first.ToDateTime(TimeOnly.MinValue);
        var rows = await new JudgedRows(db).Read(period, outlets, JudgedRow.SlotOf(period, start), JudgedRow.SlotOf(period, start.AddDays(Back)), ct);
        return rows
            .Values.SelectMany(row => row.Factors.Select(each => (row.Start, Verdict: (row.OutletId, each.Factor, each.Reason))))
            .ToLookup(each => DateOnly.FromDateTime(each.Start), each => each.Verdict);
    }

    private static Task<List<Excess>> Over(IQueryable<VerdictRecord> verdicts, CancellationToken ct) =>
        verdicts
            .Where(VerdictRecord.IsSingle)
            .Where(v => v.SupersededAt == null && v.Outcome == VerdictOutcome.Exceeded)
            .Select(v => new Excess(v.EnterpriseId!, v.StartAt, v.FactorName, v.Period, v.Value, v.Limit, v.Unit))
            .ToListAsync(ct);

    // Between the usual bounds of 6 and 9.
    private const decimal MiddlePh = 7.5m;

    private static string Highest(IEnumerable<Excess> over) =>
        string.Join(
            '；',
            from same in over.GroupBy(v => v.FactorName)
            let acidity = same.Key.StartsWith("pH", StringComparison.Ordinal)
            let worst = same.MaxBy(v => acidity ? Math.Abs((v.Value ?? MiddlePh) - MiddlePh) : v.Value)!
            let which = worst.Period == LimitPeriod.Day ? "日均值"
            : acidity && worst.Value < MiddlePh ? "最低"
            : "最高"
            let unit = string.IsNullOrEmpty(worst.Unit) ? "" : UnitText.Shown(worst.Unit)
            select worst.Value is null ? same.Key : $"{same.Key}{which}{worst.Value:0.###}，限值{worst.Limit}{unit}"
        );
}
