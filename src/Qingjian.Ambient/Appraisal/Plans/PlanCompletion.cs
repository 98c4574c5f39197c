using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Sites;

namespace Qingjian.Ambient.Appraisal.Plans;

/// <summary>The periods of a plan line that end in one month. Each factor in each period counts as one measurement.</summary>
/// <param name="Ended">Whether the periods are over. For automatic lines, only periods that are over are counted at all.</param>
/// <param name="Missing">Factors that lack a value in some of the periods.</param>
internal sealed record PlannedMonth(int Month, int Due, int Done, bool Ended, IReadOnlyList<string> Missing);

/// <param name="Due">The number of measurements due in the periods that are over.</param>
internal sealed record MonitoringTaskTally(MonitoringTask Line, bool Automatic, IReadOnlyList<PlannedMonth> Months, int Due, int Done);

/// <summary>Compares a plan with the values received. Several values in one period count once and do not make up for another period.</summary>
internal sealed class PlanCompletion(ISites sites, AmbientDb db)
{
    public async Task<List<MonitoringTaskTally>> TallyPlan(MonitoringPlan plan, CancellationToken ct)
    {
        var (tallies, now) = (new List<MonitoringTaskTally>(), db.Now);
        foreach (var line in plan.Lines)
        {
            var (from, until) = (StartAfterMonths(plan.Year, 0), StartAfterMonths(plan.Year, 12));
            var samples = db
                .Values.AsNoTracking()
                .Where(row => row.SiteId == line.SiteId && row.Period == SitePeriod.Sample && row.At >= from && row.At < until);
            List<PlannedMonth> months = line.IsAutomatic()
                ? [.. TallyAutomatic(line, plan.Year, await sites.Readings([line.SiteId], SitePeriod.Hour, from, until, ct), now)]
                : [.. TallyManual(line, plan.Year, await samples.ToListAsync(ct), now)];
            var ended = months.FindAll(month => month.Ended);
            tallies.Add(new(line, line.IsAutomatic(), months, ended.Sum(month => month.Due), ended.Sum(month => month.Done)));
        }
        return tallies;
    }

    private static IEnumerable<PlannedMonth> TallyManual(MonitoringTask line, int year, List<SiteValues> samples, DateTimeOffset now)
    {
        var periodMonths = line.Pace switch
        {
            MonitoringPace.Monthly => 1,
            MonitoringPace.Quarterly => 3,
            MonitoringPace.HalfYearly => 6,
            _ => 12,
        };
        for (var last = periodMonths; last - periodMonths < line.LastMonth; last += periodMonths)
        {
            if (last < line.FirstMonth)
                continue;
            var (from, until) = (StartAfterMonths(year, last - periodMonths), StartAfterMonths(year, last));
            // A result below the detection limit counts as measured.
            bool WasMeasured(string code) =>
                samples.Exists(row => row.At >= from && row.At < until && row.CurrentValue(code) is { Flaw: null or ValueFlaw.Undetected });
            List<string> missing = [.. line.Factors.Where(factor => !WasMeasured(factor.Code)).Select(factor => factor.Name)];
            yield return new(last, line.Factors.Count, line.Factors.Count - missing.Count, until <= now, missing);
        }
    }

    private static IEnumerable<PlannedMonth> TallyAutomatic(MonitoringTask line, int year, IReadOnlyList<SiteReading> readings, DateTimeOffset now)
    {
        var step = TimeSpan.FromHours(line.Pace is MonitoringPace.Hourly ? 1 : 4).Ticks;
        var byMonth = readings.ToLookup(each => BeijingTime.DayOf(each.At).Month);
        for (var month = line.FirstMonth; month <= line.LastMonth; month++)
        {
            var (from, until) = (StartAfterMonths(year, month - 1), StartAfterMonths(year, month));
            var slots = (int)Math.Max(0, ((until < now ? until : now) - from).Ticks / step);
            var filledSlots = byMonth[month]
                .SelectMany(each => each.Values.Keys.Select(code => (Code: code, Slot: (each.At - from).Ticks / step)))
                .Where(each => each.Slot < slots)
                .Distinct()
                .ToLookup(each => each.Code);
            var counts = line.Factors.Select(factor => (factor.Name, Count: filledSlots[factor.Code].Count())).ToList();
            var missing = counts.Where(each => each.Count < slots).Select(each => each.Name);
            yield return new(month, slots * counts.Count, counts.Sum(each => each.Count), slots > 0, [.. missing]);
        }
    }

    private static DateTimeOffset StartAfterMonths(int year, int months) => BeijingTime.StartOf(new DateOnly(year, 1, 1).AddMonths(months));
}
