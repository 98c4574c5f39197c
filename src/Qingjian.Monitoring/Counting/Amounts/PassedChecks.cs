using Qingjian.Judgement.Instruments;
using Qingjian.Monitoring.Judging.Quality;

namespace Qingjian.Monitoring.Counting.Amounts;

/// <summary>Passed calibrations and verifications on record: each counts as 上次校准 of the substitution table, beside hours flagged C.</summary>
internal static class PassedChecks
{
    /// <summary>2160 hours are the most that the table looks at.</summary>
    private const int HistoryDays = 90;

    /// <summary>A quarter may begin so long after the last check: the longest time between two.</summary>
    private const int MaxDaysBetweenChecks = 92;

    /// <summary>The times of the passed checks by factor, Beijing clock.</summary>
    public static async Task<ILookup<string, DateTime>> LoadTimes(MonitoringDb db, string outlet, CancellationToken ct) =>
        (
            await db.Set<QualityCheck>()
                .AsNoTracking()
                .Where(check => check.OutletId == outlet && check.State == QualityState.Standing && check.Result == InstrumentCheckResult.Passed)
                .Select(check => new { check.Factor, check.MadeOn })
                .ToListAsync(ct)
        ).ToLookup(check => check.Factor, check => BeijingTime.ClockOf(check.MadeOn));

    /// <summary>First day whose hours may serve as history of a quarter.</summary>
    public static DateOnly HistoryFrom(DateOnly quarter, ILookup<string, DateTime> passed) =>
        quarter.AddDays(passed.Count > 0 ? -HistoryDays - MaxDaysBetweenChecks : -HistoryDays);
}
