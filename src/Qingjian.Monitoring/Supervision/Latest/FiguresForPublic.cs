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
    private const int DaysShown = 30;
    private static readonly string[] StoppedReasons = ["stopped", "flag-F", "no-discharge"];
    private static readonly string[] ExceededTriggers = ["hour_exceeded", "hour_dispatch", "day_exceeded"];

    public async Task<IReadOnlyDictionary<string, string>> LoadStates(CancellationToken ct)
    {
        var worst = (await latest.ListRows(PeriodKind.Hour, division: null, ct)).DistinctBy(row => row.EnterpriseId).ToList();
        var stoppedEnterprises = await sources.LoadEnterprises([.. worst.Where(row => row.State == LatestState.Stopped).Select(row => row.EnterpriseId)], ct);
        return worst.ToDictionary(
            row => row.EnterpriseId,
            row =>
                row.State == LatestState.Over ? "高于限值"
                : stoppedEnterprises.GetValueOrDefault(row.EnterpriseId) is { State: EnterpriseState.Closed } ? "关闭"
                : row.State.InChinese()
        );
    }

    public async Task<PublicFigures> LoadFigures(string enterpriseId, CancellationToken ct)
    {
        var rows = await latest.ListRows(PeriodKind.Hour, division: null, ct, enterpriseId);
        var duties = await sources.DutiesOf(rows.ConvertAll(row => row.Id), db.Today, ct);
        var closed = await sources.FindEnterprise(enterpriseId, ct) is { State: EnterpriseState.Closed };
        var year = db.Today.Year;
        var sums = await amounts.ListRows(RateLevel.Enterprise, year, factor: null, division: null, ct, enterpriseId: enterpriseId);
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
                            { State: LatestState.Unjudged } => "部分监测数据尚未判定",
                            { Values.Count: > 0 } => null,
                            { State: LatestState.Stopped } => closed ? "关闭" : "停产",
                            { At: not null } => "此后的小时数据尚未收到",
                            _ => "该时段没有数据",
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
            await ListDays(enterpriseId, rows, ct),
            [
                .. sums.Select(row => new PublicAmount(row.FactorName, decimal.Round(row.Total / 1000m, 3), row.PermitTonnes!.Value)
                {
                    Incomplete = row.Unreplaced > 0,
                }),
            ],
            sums.Count == 0 ? null : await amounts.FindLastDay(year, ct)
        );
    }

    public async Task<IReadOnlyList<PublicExceedance>> ListExceedances(DateOnly from, DateOnly until, CancellationToken ct)
    {
        var (since, end) = (BeijingTime.StartOf(from), BeijingTime.StartOf(until.AddDays(1)));
        var exceedances = await Over(db.Verdicts.Where(v => v.StartAt >= since && v.StartAt < end && !v.AwaitsReview), ct);
        var orders = (
            await db
                .Orders.Where(order =>
                    order.Day >= from && order.Day <= until && ExceededTriggers.Contains(order.Trigger) && order.State != OrderState.Withdrawn
                )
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
            .. exceedances
                .GroupBy(v => v.EnterpriseId)
                .Select(same => new PublicExceedance(
                    same.Key,
                    [.. same.Select(v => BeijingTime.DayOf(v.StartAt)).Distinct().Order()],
                    Excess.DescribeWorst(same),
                    orders[same.Key].Count(),
                    orders[same.Key].Count(order => order.Answered),
                    orders[same.Key].Count(order => order.Closed)
                )),
        ];
    }

    private async Task<IReadOnlyList<PublicDay>> ListDays(string enterpriseId, List<LatestRow> shown, CancellationToken ct)
    {
        var outlets = shown.ConvertAll(row => row.Id);
        var today = db.Today;
        var from = today.AddDays(-DaysShown);
        var since = BeijingTime.StartOf(from);
        var exceedances = (await Over(db.Verdicts.Where(v => v.EnterpriseId == enterpriseId && v.StartAt >= since), ct)).ToLookup(v =>
            BeijingTime.DayOf(v.StartAt)
        );
        var days = await LoadReasonsByDay(LimitPeriod.Day, outlets, from, ct);
        var hours = await LoadReasonsByDay(LimitPeriod.Hour, [.. shown.Where(row => row.Medium == Medium.Air).Select(row => row.Id)], from, ct);
        var unjudged = await db.Set<UnjudgedFactor>().AsNoTracking().Where(row => outlets.Contains(row.SubjectId) && row.WaivedBy == null).ToListAsync(ct);
        return [.. Enumerable.Range(0, DaysShown).Select(at => BuildDay(from.AddDays(at)))];

        PublicDay BuildDay(DateOnly day)
        {
            if (exceedances[day].Any())
                return new(day, "over", Excess.DescribeWorst(exceedances[day]));
            if (unjudged.Exists(row => row.FirstDay <= day && day <= row.LastDay))
                return new(day, "none", "部分监测数据尚未判定");
            // Most waste gas has hourly limits only, and so no verdict on its day.
            var dayJudged = days[day].Select(each => (each.OutletId, each.Factor)).ToHashSet();
            var factors = days[day].Concat(hours[day].Where(each => !dayJudged.Contains((each.OutletId, each.Factor)))).ToList();
            var lackingFactors = factors
                .Where(each => UnjudgedFactor.IsPollutant(each.Factor))
                .GroupBy(each => (each.OutletId, each.Factor), each => each.Reason)
                .Where(same =>
                    same.All(why => why is { Outcome: VerdictOutcome.NotJudged, Code: not ("no-limit" or "exempt") } && !StoppedReasons.Contains(why.Code))
                )
                .Select(same => $"{shown.First(row => row.Id == same.Key.OutletId).Code}{ReadSource.NameOf(same.Key.Factor)}")
                .Order(StringComparer.Ordinal)
                .ToList();
            return new(
                day,
                factors.Exists(each => each.Reason.Outcome == VerdictOutcome.Compliant) ? "good"
                    : factors.Count > 0 && factors.TrueForAll(each => StoppedReasons.Contains(each.Reason.Code)) ? "stopped"
                    : "none",
                lackingFactors.Count == 0 ? "" : $"{string.Join('、', lackingFactors)}没有有效数据"
            );
        }
    }

    private async Task<ILookup<DateOnly, (string OutletId, string Factor, JudgedReason Reason)>> LoadReasonsByDay(
        LimitPeriod period,
        List<string> outlets,
        DateOnly first,
        CancellationToken ct
    )
    {
        var start = first.ToDateTime(TimeOnly.MinValue);
        var rows = await new JudgedRows(db).Read(period, outlets, JudgedRow.SlotOf(period, start), JudgedRow.SlotOf(period, start.AddDays(DaysShown)), ct);
        return rows
            .Values.SelectMany(row => row.Factors.Select(each => (row.Start, Verdict: (row.OutletId, each.Factor, each.Reason))))
            .ToLookup(each => DateOnly.FromDateTime(each.Start), each => each.Verdict);
    }

    private static Task<List<Excess>> Over(IQueryable<VerdictRecord> verdicts, CancellationToken ct) =>
        verdicts
            .Where(VerdictRecord.IsSingle)
            .Where(v => v.SupersededAt == null && v.Outcome == VerdictOutcome.Exceeded)
            .Select(v => new Excess(v.EnterpriseId!, v.StartAt, v.Reason, v.FactorName, v.Period, v.Value, v.Limit, v.Unit))
            .ToListAsync(ct);
}
