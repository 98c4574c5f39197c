using Qingjian.Judgement;
using Qingjian.Judgement.Exceedance;
using Qingjian.Monitoring.Devices.Meters.Controls;

namespace Qingjian.Monitoring.Judging.Spans;

/// <summary>Finds the spans that depend on changes since a moment: exceedances that were found or superseded, and amounts and days under an order that were
/// counted anew.</summary>
internal sealed class SpansDue(MonitoringDb db, Rulebook book)
{
    /// <summary>Beyond this number of enterprises, all are judged together.</summary>
    private const int MaxSingleEnterprises = 20;

    /// <summary>Spans to judge anew.</summary>
    /// <param name="EnterpriseId">Of one enterprise; null for all.</param>
    /// <param name="From">First day they may end on.</param>
    /// <param name="To">Last day.</param>
    /// <param name="Kinds">Which.</param>
    public sealed record Due(string? EnterpriseId, DateOnly From, DateOnly To, SpanKinds Kinds);

    private sealed record Touched(string EnterpriseId, DateOnly From, DateOnly To);

    /// <summary>What changed since a moment, on days up to the last closed one.</summary>
    public async Task<List<Due>> ListDueSince(DateTimeOffset since, DateOnly last, CancellationToken ct)
    {
        var (law, until) = (SpanLaw.Of(book), BeijingTime.StartOf(last.AddDays(1)));
        // Filters by the moment of the change alone: with a further condition, or with distinct rows, the database would scan all years.
        var exceeded = db.Verdicts.AsNoTracking().Where(v => v.Reason == "exceeded");
        var verdicts = await exceeded
            .Where(v => v.JudgedAt >= since)
            .Select(v => new { v.EnterpriseId, v.StartAt })
            .Concat(exceeded.Where(v => v.SupersededAt >= since).Select(v => new { v.EnterpriseId, v.StartAt }))
            .ToListAsync(ct);
        verdicts = [.. verdicts.Where(v => v.StartAt < until).Distinct()];
        var amounts = await db
            .DayAmounts.AsNoTracking()
            .Where(row => row.CountedAt >= since || row.SupersededAt >= since)
            .Select(row => new { row.EnterpriseId, row.Day })
            .ToListAsync(ct);
        amounts = [.. amounts.Where(row => row.Day <= last).Distinct()];
        var days = await db.Set<ControlDay>()
            .AsNoTracking()
            .Where(day => day.AssessedAt >= since && day.Day <= last)
            .Select(day => new { day.EnterpriseId, day.Day })
            .Distinct()
            .ToListAsync(ct);
        return
        [
            .. MergeByEnterprise(
                verdicts
                    .Select(v => (v.EnterpriseId, Day: BeijingTime.DayOf(v.StartAt)))
                    .Distinct()
                    .Select(v => new Touched(v.EnterpriseId!, v.Day, FindLastAffectedDay(v.Day, law, last))),
                last,
                SpanKinds.Persistence
            ),
            // A day's amount counts on every later day of its year.
            .. MergeByEnterprise(amounts.Select(row => new Touched(row.EnterpriseId!, row.Day, new(row.Day.Year, 12, 31))), last, SpanKinds.Totals),
            .. MergeByEnterprise(days.Select(day => new Touched(day.EnterpriseId!, day.Day, day.Day)), last, SpanKinds.Stops),
        ];
    }

    /// <summary>The first day with any stored data that spans are made of; null for none.</summary>
    public async Task<DateOnly?> FindFirstDay(CancellationToken ct)
    {
        var days = new List<DateOnly>();
        if (
            await db
                .Verdicts.AsNoTracking()
                .Where(v => v.Outcome == VerdictOutcome.Exceeded && v.Reason == "exceeded")
                .OrderBy(v => v.StartAt)
                .FirstOrDefaultAsync(ct) is
            { } verdict
        )
            days.Add(BeijingTime.DayOf(verdict.StartAt));
        if (await db.DayAmounts.AsNoTracking().Where(row => row.SupersededAt == null).OrderBy(row => row.Day).FirstOrDefaultAsync(ct) is { } amount)
            days.Add(amount.Day);
        if (await db.Set<ControlDay>().AsNoTracking().OrderBy(day => day.Day).FirstOrDefaultAsync(ct) is { } control)
            days.Add(control.Day);
        return days.Count == 0 ? null : days.Min();
    }

    // A longer window may have come into force while the span ran.
    private static DateOnly FindLastAffectedDay(DateOnly day, SpanLaw law, DateOnly last)
    {
        var reach = law.FindLastAffectedDay(day);
        for (var each = day.AddDays(1); each <= reach && each <= last; each = each.AddDays(1))
            foreach (var row in law.Persistence(each))
                if (row.WindowDays is { } days && day.AddDays(days - 1) > reach)
                    reach = day.AddDays(days - 1);
        return reach;
    }

    private static List<Due> MergeByEnterprise(IEnumerable<Touched> touched, DateOnly last, SpanKinds kinds)
    {
        var each = touched
            .GroupBy(one => one.EnterpriseId)
            .Select(group => new Due(group.Key, group.Min(one => one.From), Earlier(group.Max(one => one.To), last), kinds))
            .ToList();
        return each.Count <= MaxSingleEnterprises ? each : [new(EnterpriseId: null, each.Min(due => due.From), each.Max(due => due.To), kinds)];
    }

    private static DateOnly Earlier(DateOnly one, DateOnly other) => one < other ? one : other;
}
