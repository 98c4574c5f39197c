using Qingjian.Hj212;
using Qingjian.Judgement.Spans;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Judging.Spans;

/// <summary>许可排放量: compares the counted amounts of a year with the permit.</summary>
internal sealed class TotalSpans(IYearAmounts amounts, ISources sources)
{
    /// <summary>Verdicts whose day lies in a stretch.</summary>
    /// <param name="from">First day.</param>
    /// <param name="to">Last day.</param>
    /// <param name="enterpriseId">One enterprise; null for all.</param>
    /// <param name="law">The rules.</param>
    /// <param name="ct">Cancels.</param>
    public async Task<List<SpanJudged>> JudgeDays(DateOnly from, DateOnly to, string? enterpriseId, SpanLaw law, CancellationToken ct)
    {
        var judged = new List<SpanJudged>();
        for (var year = from.Year; year <= to.Year; year++)
        {
            var (first, last) = (new DateOnly(year, 1, 1), to < new DateOnly(year, 12, 31) ? to : new DateOnly(year, 12, 31));
            var rules = new[] { law.Totals(first), law.Totals(last) }.OfType<TotalRule>().ToList();
            if (rules.Count == 0)
                continue;
            var lowestShare = rules.Min(rule => rule.WarnShares.Append(1m).Min());
            var sums = await amounts.ListSums(first, last, enterpriseId, ct);
            // An outlet that is closed by now keeps what was judged of it.
            var duties = await sources.DutiesOf([.. sums.Select(sum => sum.OutletId).Distinct()], last, ct);
            foreach (var sum in sums)
            {
                if (
                    !duties.TryGetValue(sum.OutletId, out var duty)
                    || duty.Factors.FirstOrDefault(factor => factor.Code == sum.Factor)?.YearlyTonnes is not { } permit
                    || permit <= 0
                )
                    continue;
                if (sum.Measured + sum.Substituted <= lowestShare * permit * 1000m)
                    continue;
                var name = Pollutants.Find(sum.Factor)?.NameZh ?? sum.Factor;
                var (measured, substituted) = (0m, 0m);
                foreach (var row in await amounts.ListDays(sum.OutletId, sum.Factor, first, last, ct))
                {
                    var before = measured + substituted;
                    (measured, substituted) = (measured + row.Measured, substituted + row.Substituted);
                    if (
                        row.Day < from
                        || law.Totals(row.Day) is not { } rule
                        || JudgeTotal.Judge(duty.Outlet.Id, sum.Factor, name, new(row.Day, before, measured, substituted, permit), rule) is not { } verdict
                    )
                        continue;
                    judged.Add(new(verdict, duty.Outlet, $"{name}年排放量"));
                }
            }
        }
        return judged;
    }
}
