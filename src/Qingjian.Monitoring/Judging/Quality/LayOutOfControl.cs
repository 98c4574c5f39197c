using Qingjian.Judgement;
using Qingjian.Judgement.Exceedance;
using Qingjian.Judgement.Instruments;
using Qingjian.Judgement.Marks;
using Qingjian.Monitoring.Judging.Marks;
using Medium = Qingjian.Vocabulary.Medium;

namespace Qingjian.Monitoring.Judging.Quality;

/// <summary>Applies the out-of-control periods to the hours to be judged, alongside the marks.</summary>
internal sealed class LayOutOfControl(MonitoringDb db, Rulebook book)
{
    /// <summary>Name of the period among the marks of an hour.</summary>
    public const string Name = "失控时段";

    // Twice the longest time between checks: an older check has no effect.
    public const int HistoryDays = 400;

    /// <summary>Adds the periods of a day to the marks that cover it, by the rules of a book as in force on a given day.</summary>
    public async Task AddPeriods(
        Dictionary<string, LaidMarks> laid,
        IReadOnlyCollection<string> outlets,
        DateOnly day,
        Rulebook rulebook,
        DateOnly rulesOf,
        CancellationToken ct
    )
    {
        var (from, to) = (BeijingTime.StartOf(day.AddDays(-HistoryDays)), BeijingTime.StartOf(day.AddDays(1)));
        // For water a period reaches back to the last passed check, so a later failure may cover this day.
        var checks = await db.Set<QualityCheck>()
            .AsNoTracking()
            .Where(check =>
                outlets.Contains(check.OutletId) && check.State == QualityState.Standing && check.MadeOn > from && check.MadeOn < to.AddDays(HistoryDays)
            )
            .ToListAsync(ct);
        foreach (var group in checks.GroupBy(check => check.OutletId))
            if (FindRule([.. group], rulebook, rulesOf) is { } rule)
                laid[group.Key] = MergePeriods(laid.GetValueOrDefault(group.Key), [.. group], rule, day);
    }

    /// <summary>The periods of an outlet up to a moment.</summary>
    public IReadOnlyList<OutOfControlPeriod> ListPeriods(IReadOnlyCollection<QualityCheck> checks, DateTime until) =>
        FindRule(checks, book, DateOnly.FromDateTime(until)) is { } rule
            ? OutOfControlPeriods.FindPeriods(checks.Select(check => check.Check), until, rule)
            : [];

    private static InstrumentRule? FindRule(IReadOnlyCollection<QualityCheck> checks, Rulebook rulebook, DateOnly day) =>
        checks.Count == 0 ? null : rulebook.InstrumentsOn(MediumOf(checks.First().Factor), day);

    public static Medium MediumOf(string factor) => factor.StartsWith('w') ? Medium.Water : Medium.Air;

    private static LaidMarks MergePeriods(LaidMarks? before, List<QualityCheck> checks, InstrumentRule rule, DateOnly day)
    {
        var (start, end) = (day.ToDateTime(TimeOnly.MinValue), day.AddDays(1).ToDateTime(TimeOnly.MinValue));
        // A check made after the day may reach back over it; a check that was due and missed is known when the day ends.
        var until = checks.Max(check => check.Check.At) is var last && last > end ? last : end;
        var pieces = OutOfControlPeriods
            .FindPeriods(checks.Select(check => check.Check), until, rule)
            .Where(period => period.From < end && (period.To ?? until) > start)
            .Select(period => new LaidMark(
                new PlacedMark(period.CheckId, "out-of-control", period.From, period.To ?? end, period.From) { Factors = [period.Factor] },
                Name,
                MarkEffect.OutOfControl,
                []
            ))
            .ToList();
        var latest = checks.Max(check => check.AcceptedAt ?? DateTimeOffset.MinValue);
        return new(
            [.. before?.Marks ?? [], .. pieces],
            before?.Furnace,
            before?.LeftOut ?? [],
            before is { } known && known.Latest > latest ? known.Latest : latest,
            asOf =>
                checks.FindAll(check => check.AcceptedAt <= asOf) is { Count: > 0 } acceptedChecks
                    ? MergePeriods(before?.AsOf(asOf), acceptedChecks, rule, day)
                    : before?.AsOf(asOf) ?? LaidMarks.None
        );
    }
}
