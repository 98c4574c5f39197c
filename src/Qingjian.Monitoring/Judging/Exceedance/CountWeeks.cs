using Qingjian.Judgement.Exceedance;
using LimitPeriod = Qingjian.Judgement.Limits.LimitPeriod;

namespace Qingjian.Monitoring.Judging.Exceedance;

/// <summary>Counts an enterprise's hours above a limit by week of a year, for the strip above its file.</summary>
internal static class CountWeeks
{
    /// <param name="From">First Beijing day of the week; weeks begin with the first day that is asked and have seven days.</param>
    /// <param name="Exceeded">Hours in which an outlet exceeded a limit.</param>
    /// <param name="Warned">Hours that only warn.</param>
    internal sealed record Week(DateOnly From, int Exceeded, int Warned);

    public static void Map(RouteGroupBuilder verdicts) =>
        verdicts.MapGet("/weeks", Handle).Requires(Permission.ReadVerdicts).WithSummary("一家企业每周的超标小时数");

    /// <param name="enterpriseId">The enterprise.</param>
    /// <param name="year">Calendar year; the current year where neither a year nor a day is given.</param>
    /// <param name="from">First day of twelve months, in the place of a calendar year.</param>
    private static async Task<Ok<List<Week>>> Handle(string enterpriseId, int? year, DateOnly? from, MonitoringDb db, CancellationToken ct)
    {
        var first = from is { Year: >= 2000 and <= 2100 } day ? day : new DateOnly(Math.Clamp(year ?? db.Today.Year, 2000, 2100), 1, 1);
        var (since, until) = (BeijingTime.StartOf(first), BeijingTime.StartOf(first.AddYears(1)));
        var hours = await db
            .Verdicts.AsNoTracking()
            .Where(v => v.EnterpriseId == enterpriseId && v.SupersededAt == null && v.Period == LimitPeriod.Hour && v.StartAt >= since && v.StartAt < until)
            .Where(v => v.Outcome == VerdictOutcome.Exceeded || v.Outcome == VerdictOutcome.Warning)
            .Select(v => new
            {
                v.OutletId,
                v.StartAt,
                Exceeded = v.Outcome == VerdictOutcome.Exceeded,
            })
            .ToListAsync(ct);
        // Two factors of an outlet in one hour are one hour.
        return TypedResults.Ok(
            hours
                .GroupBy(hour => (hour.OutletId, hour.StartAt))
                .GroupBy(hour => (BeijingTime.DayOf(hour.Key.StartAt).DayNumber - first.DayNumber) / 7)
                .OrderBy(week => week.Key)
                .Select(week => new Week(
                    first.AddDays(week.Key * 7),
                    week.Count(hour => hour.Any(each => each.Exceeded)),
                    week.Count(hour => !hour.Any(each => each.Exceeded))
                ))
                .ToList()
        );
    }
}
