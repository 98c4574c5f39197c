using Qingjian.Judgement;
using Qingjian.Judgement.Exceedance;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Judging.Spans;

/// <summary>A verdict on more than an hour or a day, and whom it is about.</summary>
/// <param name="Verdict">The verdict.</param>
/// <param name="Outlet">The outlet that stands for it.</param>
/// <param name="Name">Chinese name of what was counted.</param>
internal sealed record SpanJudged(Verdict Verdict, SourceOutlet Outlet, string Name);

/// <summary>多次超标, 许可排放量, 停限产期间生产: judges spans of days from what is stored: standing verdicts, counted amounts, assessed days. The same rows always give the
/// same result.</summary>
internal sealed class SpanVerdicts(MonitoringDb db, Rulebook book, ISources sources, TotalSpans totals, StopSpans stops)
{
    /// <summary>Verdicts whose day lies in a stretch.</summary>
    /// <param name="from">First day.</param>
    /// <param name="to">Last day; it must be closed.</param>
    /// <param name="enterpriseId">One enterprise; null for all.</param>
    /// <param name="kinds">Which.</param>
    /// <param name="ct">Cancels.</param>
    public async Task<List<SpanJudged>> JudgeDays(DateOnly from, DateOnly to, string? enterpriseId, SpanKinds kinds, CancellationToken ct)
    {
        if (to < from)
            return [];
        var (law, judged) = (SpanLaw.Of(book), new List<SpanJudged>());
        if (kinds.HasFlag(SpanKinds.Persistence))
            judged.AddRange(await JudgePersistent(from, to, enterpriseId, law, ct));
        if (kinds.HasFlag(SpanKinds.Totals))
            judged.AddRange(await totals.JudgeDays(from, to, enterpriseId, law, ct));
        if (kinds.HasFlag(SpanKinds.Stops))
            judged.AddRange(await stops.JudgeDays(from, to, enterpriseId, law, ct));
        return
        [
            .. judged
                .OrderBy(each => each.Verdict.Start)
                .ThenBy(each => each.Verdict.Subject, StringComparer.Ordinal)
                .ThenBy(each => each.Verdict.Pollutant, StringComparer.Ordinal),
        ];
    }

    private async Task<List<SpanJudged>> JudgePersistent(DateOnly from, DateOnly to, string? enterpriseId, SpanLaw law, CancellationToken ct)
    {
        var (since, until) = (
            BeijingTime.StartOf(Enumerable.Range(0, to.DayNumber - from.DayNumber + 1).Min(n => law.FindWindowStart(from.AddDays(n)))),
            BeijingTime.StartOf(to.AddDays(1))
        );
        var found = (
            await db
                .Verdicts.AsNoTracking()
                .Where(v =>
                    v.SupersededAt == null
                    && v.Outcome == VerdictOutcome.Exceeded
                    && v.Reason == "exceeded"
                    && v.StartAt >= since
                    && v.StartAt < until
                    && (enterpriseId == null || v.EnterpriseId == enterpriseId)
                )
                .Select(v => new
                {
                    v.EnterpriseId,
                    v.OutletId,
                    v.OutletName,
                    v.Factor,
                    v.FactorName,
                    v.Period,
                    v.StartAt,
                    v.Multiple,
                    v.Value,
                    v.Unit,
                    v.Digest,
                })
                .ToListAsync(ct)
        ).ConvertAll(v => new SpanExceedance(
            v.EnterpriseId!,
            v.OutletId,
            v.Period,
            new(v.OutletName, v.Factor, v.FactorName, BeijingTime.ClockOf(v.StartAt), v.Multiple, v.Value, v.Unit, v.Digest)
        ));
        if (found.Count == 0)
            return [];
        var outlets = await sources.LoadOutlets([.. found.Select(each => each.OutletId).Distinct()], ct);
        var standards = await LoadStandards(found, from, to, law, ct);
        return PersistentSpans.JudgeAll(found, from, to, outlets, (outlet, day) => standards.GetValueOrDefault((outlet, day)) ?? [], law);
    }

    // Loads standards only where a rule applies to certain standards alone, and only for the days that have such an exceedance.
    private async Task<Dictionary<(string, DateOnly), IReadOnlyCollection<string>>> LoadStandards(
        List<SpanExceedance> found,
        DateOnly from,
        DateOnly to,
        SpanLaw law,
        CancellationToken ct
    )
    {
        var periods = Enumerable
            .Range(0, to.DayNumber - from.DayNumber + 1)
            .SelectMany(n => law.Persistence(from.AddDays(n)))
            .Where(row => row.Standards.Count > 0)
            .Select(row => row.Period)
            .ToHashSet();
        var standards = new Dictionary<(string, DateOnly), IReadOnlyCollection<string>>();
        foreach (var day in found.Where(each => periods.Contains(each.Period)).GroupBy(each => each.Day))
        {
            foreach (var (outlet, duties) in await sources.DutiesOf([.. day.Select(each => each.OutletId).Distinct()], day.Key, ct))
                standards[(outlet, day.Key)] = [.. duties.Standards.Select(standard => standard.StandardNo)];
        }
        return standards;
    }
}
