using Microsoft.EntityFrameworkCore;
using Qingjian.Judgement;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Counting.Amounts;
using Qingjian.Monitoring.Counting.Transmission;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Monitoring.Line.Readings;
using Qingjian.Registry.Contract;
using Qingjian.Vocabulary;
using LimitPeriod = Qingjian.Judgement.LimitPeriod;
using PeriodKind = Qingjian.Monitoring.Contract.PeriodKind;

namespace Qingjian.Monitoring.Supervision.Latest;

/// <summary>Lets out of the readings and verdicts what the public may see: no device, no order, no person.</summary>
internal sealed class FiguresForPublic(GatherLatest latest, AmountRows amounts, MonitoringDb db, ISources sources) : IPublicFigures
{
    private const int Back = 30;
    private static readonly string[] Stopped = ["stopped", "flag-F", "no-discharge"];

    public async Task<IReadOnlyDictionary<string, string>> Standing(CancellationToken stop) =>
        (await latest.Of(PeriodKind.Hour, null, stop))
            .GroupBy(row => row.EnterpriseId)
            .ToDictionary(same => same.Key, same => same.First().State is var worst && worst == LatestState.Over ? "高于限值" : worst.InChinese());

    public async Task<PublicFigures> Of(string enterpriseId, CancellationToken stop)
    {
        var rows = await latest.Of(PeriodKind.Hour, null, stop, enterpriseId);
        var duties = await sources.DutiesOf(rows.ConvertAll(row => row.Id), BeijingTime.DayOf(db.Now), stop);
        var year = BeijingTime.DayOf(db.Now).Year;
        var sums = await amounts.Of(RateLevel.Enterprise, year, null, null, stop, enterpriseId: enterpriseId);
        sums.RemoveAll(row => row.PermitTonnes is not > 0);
        return new(
            [
                .. rows.OrderBy(row => row.Code, StringComparer.Ordinal)
                    .Select(row => new PublicOutlet(
                        $"{row.Code} {row.Name}",
                        row.At,
                        row.Values.Count == 0
                            ? row.State == LatestState.Stopped
                                ? "停产"
                                : "这段时间没有数据"
                            : null,
                        [
                            .. row
                                .Values.Where(value => value.Limit is not null)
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
            await Days(enterpriseId, [.. rows.Select(row => row.Id)], stop),
            [.. sums.Select(row => new PublicAmount(row.FactorName, decimal.Round(row.Total / 1000m, 2), row.PermitTonnes!.Value))],
            sums.Count == 0 ? null : await amounts.LastDay(year, stop)
        );
    }

    private async Task<IReadOnlyList<PublicDay>> Days(string enterpriseId, IReadOnlyCollection<string> outlets, CancellationToken stop)
    {
        var today = BeijingTime.DayOf(db.Now);
        var from = today.AddDays(-Back);
        var since = BeijingTime.StartOf(from);
        var over = (
            await db
                .Verdicts.AsNoTracking()
                .Where(VerdictRecord.IsSingle)
                .Where(v => v.EnterpriseId == enterpriseId && v.SupersededAt == null && v.Outcome == VerdictOutcome.Exceeded && v.StartAt >= since)
                .ToListAsync(stop)
        ).ToLookup(v => BeijingTime.DayOf(v.StartAt));
        var judged = (
            await new JudgedRows(db).Read(
                LimitPeriod.Day,
                outlets,
                JudgedRow.SlotOf(LimitPeriod.Day, from.ToDateTime(TimeOnly.MinValue)),
                JudgedRow.SlotOf(LimitPeriod.Day, today.ToDateTime(TimeOnly.MinValue)),
                stop
            )
        ).Values.ToLookup(row => DateOnly.FromDateTime(row.Start), row => row.Factors);
        return [.. Enumerable.Range(0, Back).Select(at => Day(from.AddDays(at)))];

        PublicDay Day(DateOnly day)
        {
            if (over[day].Any())
                return new(day, "over", string.Join('；', over[day].GroupBy(v => v.FactorName).Select(Highest)));
            var factors = judged[day].SelectMany(each => each).ToList();
            return new(
                day,
                factors.Exists(each => each.Reason.Outcome == VerdictOutcome.Compliant) ? "good"
                    : factors.Count > 0 && factors.TrueForAll(each => Stopped.Contains(each.Reason.Code)) ? "stopped"
                    : "none",
                ""
            );
        }

        static string Highest(IGrouping<string, VerdictRecord> same)
        {
            var worst = same.MaxBy(v => v.Value)!;
            var unit = string.IsNullOrEmpty(worst.Unit) ? "" : UnitText.Shown(worst.Unit);
            return worst.Value is { } value
                ? $"{same.Key}{(worst.Period == LimitPeriod.Day ? "日均值" : "最高")}{value:0.###}，限值{worst.Limit}{unit}"
                : same.Key;
        }
    }
}
