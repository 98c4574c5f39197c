using Qingjian.Judgement.Exceedance;
using Qingjian.Registry.Contract;
using LimitPeriod = Qingjian.Judgement.Limits.LimitPeriod;

namespace Qingjian.Monitoring.Judging.Incineration;

/// <summary>Days of a natural month on which any furnace of a plant exceeded the limit of a day mean (articles 6 and 10). Other outlets of the plant do not
/// count.</summary>
internal sealed class ExceedanceDays(MonitoringDb db, ISources sources, JudgeFurnace furnaces)
{
    /// <summary>Counts the days from the first of the month to the end of <paramref name="day"/>.</summary>
    public async Task<int> CountThrough(string enterpriseId, DateOnly day, CancellationToken ct) => (await ListThrough(enterpriseId, day, ct)).Count;

    /// <summary>Lists the days from the first of the month to the given day.</summary>
    public async Task<List<DateOnly>> ListThrough(string enterpriseId, DateOnly day, CancellationToken ct)
    {
        var (from, to) = (BeijingTime.StartOf(new(day.Year, day.Month, 1)), BeijingTime.StartOf(day.AddDays(1)));
        var exceeded = await db
            .Verdicts.AsNoTracking()
            .Where(verdict =>
                verdict.EnterpriseId == enterpriseId
                && verdict.Period == LimitPeriod.Day
                && verdict.Outcome == VerdictOutcome.Exceeded
                && verdict.SupersededAt == null
                && verdict.Reason == "exceeded"
                && verdict.StartAt >= from
                && verdict.StartAt < to
            )
            .Select(verdict => new
            {
                verdict.OutletId,
                verdict.Factor,
                verdict.StartAt,
            })
            .ToListAsync(ct);
        var days = new SortedSet<DateOnly>();
        foreach (var outlets in exceeded.GroupBy(verdict => BeijingTime.DayOf(verdict.StartAt)))
        {
            var duties = await sources.DutiesOf([.. outlets.Select(verdict => verdict.OutletId).Distinct()], outlets.Key, ct);
            if (
                outlets.Any(verdict =>
                    duties.TryGetValue(verdict.OutletId, out var duty) && furnaces.FindRule(duty)?.Rule.DayFactors.Contains(verdict.Factor) == true
                )
            )
                days.Add(outlets.Key);
        }
        return [.. days];
    }
}
