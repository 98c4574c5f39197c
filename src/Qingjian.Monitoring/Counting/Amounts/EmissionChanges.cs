using Qingjian.Judgement.Substitution;
using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Counting.Amounts;

/// <summary>Compares each outlet with its own earlier hours. An hour marked as a standstill counts as known, with zero emission.</summary>
internal sealed class EmissionChanges(MonitoringDb db) : IEmissionChanges
{
    private const int MinBaselineHours = 24;

    public async Task<IReadOnlyList<EmissionChange>> ListChanges(
        IReadOnlyCollection<string> enterpriseIds,
        IReadOnlyCollection<string> factors,
        DateOnly baseline,
        DateTimeOffset from,
        DateTimeOffset until,
        CancellationToken ct
    )
    {
        var last = BeijingTime.DayOf(until);
        var days = await db
            .DayAmounts.AsNoTracking()
            .Where(row => row.SupersededAt == null && row.Day >= baseline && row.Day <= last)
            .Where(row => enterpriseIds.Contains(row.EnterpriseId!) && factors.Contains(row.Factor))
            .ToListAsync(ct);
        var outletChanges = new List<EmissionChange>();
        foreach (var series in days.GroupBy(row => (row.EnterpriseId, row.OutletId, row.Factor)))
        {
            var hours = series.SelectMany(ListKnownHours).ToList();
            var before = hours.FindAll(hour => hour.At.AddHours(1) <= from);
            var during = hours.FindAll(hour => hour.At >= from && hour.At.AddHours(1) <= until);
            if (before.Count >= MinBaselineHours && during.Count > 0)
                outletChanges.Add(
                    new(series.Key.EnterpriseId!, series.Key.Factor, before.Average(hour => hour.Kg) * during.Count, during.Sum(hour => hour.Kg))
                );
        }
        return
        [
            .. outletChanges
                .GroupBy(each => (each.EnterpriseId, each.Factor))
                .Select(same => new EmissionChange(same.Key.EnterpriseId, same.Key.Factor, same.Sum(each => each.Usual), same.Sum(each => each.Emitted))),
        ];
    }

    private static IEnumerable<(DateTimeOffset At, decimal Kg)> ListKnownHours(DayAmount day) =>
        day.ParseHours()
            .Index()
            .Where(hour => hour.Item.State is AmountState.Valid or AmountState.Stopped)
            .Select(hour => (BeijingTime.StartOf(day.Day).AddHours(hour.Index), hour.Item.Amount ?? 0));
}
