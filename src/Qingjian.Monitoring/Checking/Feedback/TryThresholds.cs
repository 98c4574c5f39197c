using Qingjian.Judgement;
using Qingjian.Judgement.Patterns;
using Qingjian.Monitoring.Checking.Checks;
using Qingjian.Monitoring.Contract;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Checking.Feedback;

/// <summary>Runs a model again under other thresholds: over its findings, which show what would be lost, and over a sample of all outlets, which shows what
/// would be added. Both are selected with the caller's access, and computed with the system user's, as in the nightly run.</summary>
internal sealed class TryThresholds(MonitoringDb db, ISources sources, Rulebook book, TrialLimiter limiter, IServiceScopeFactory scopes) : IModelThresholds
{
    // These limits are low because a user waits for the answer. The trial of a draft covers every outlet.
    private const int MaxFindings = 50,
        MaxOutlets = 60,
        MaxOutletsDayByDay = 15,
        SampleDays = 7;

    public IReadOnlyList<ModelThreshold> ListThresholds(Pattern check) => [.. OwnThresholds.ListThresholds(check).Select(own => own.Threshold)];

    public async Task<Outcome<ThresholdTrial>> RunTrial(
        string code,
        IReadOnlyDictionary<string, decimal> thresholds,
        string division,
        DateOnly from,
        DateOnly to,
        IReadOnlySet<string> answered,
        CancellationToken ct
    )
    {
        var present = book.PatternVersions[^1];
        if (!OwnThresholds.ApplyThresholds(present, thresholds).Try(out var tuned, out var why))
            return why;
        using var lease = await limiter.Take(ct);
        if (!lease.IsAcquired)
            return Refusal.Of("tuning-busy", "已有多项试算正在进行或排队，请一分钟后再试。");
        await using var system = scopes.AsSystem();
        var (again, twice) = (system.ServiceProvider.GetRequiredService<RecomputeFinding>(), system.ServiceProvider.GetRequiredService<LookTwice>());

        var (count, findings) = await ChooseFindings(code, division, from, to, answered, ct);
        var (outlets, past) = (await sources.LoadOutlets([.. findings.Select(finding => finding.OutletId).Distinct()], ct), new List<TriedHit>());
        foreach (var finding in findings.Where(finding => outlets.ContainsKey(finding.OutletId)))
        {
            // A finding that the thresholds in force no longer produce either does not count as lost under the new thresholds.
            var fate = (await again.FindHits(finding, tuned, ct)).Count > 0 ? ClueFate.Kept : ClueFate.Lost;
            if (fate is ClueFate.Kept || (await again.FindHits(finding, present, ct)).Count > 0)
                past.Add(new(outlets[finding.OutletId], finding.Factor, finding.FactorName, finding.FromAt, finding.Say, fate, finding.Id));
        }

        var (first, last) = twice.LastCompletedDays(from, to, SampleDays);
        var all = await LookTwice.ListOutlets(sources, division, last, ct);
        var sampleSize = first > last ? 0 : Math.Min(LookTwice.IsDayByDay(code) ? MaxOutletsDayByDay : MaxOutlets, all.Count);
        var (sampled, checkedCount) = (new List<TriedHit>(), 0);
        for (var at = 0; at < sampleSize; at++)
        {
            var duties = all[at * all.Count / sampleSize];
            if (await twice.CompareHits(duties, first, last, present, tuned, [code], ct) is not { } hits)
                continue;
            checkedCount++;
            foreach (var (hit, fate) in hits)
                sampled.Add(new(duties.Outlet, hit.Factor, GatherSeries.NameOf(hit.Factor), BeijingTime.InstantOf(hit.From), hit.Say, fate, FindingId: null));
        }
        return new ThresholdTrial(count, past, new(checkedCount, all.Count, first, last), sampled);
    }

    private async Task<(int Count, List<CheckFinding> Chosen)> ChooseFindings(
        string code,
        string division,
        DateOnly from,
        DateOnly to,
        IReadOnlySet<string> answered,
        CancellationToken ct
    )
    {
        var ids = await db
            .Findings.Where(finding => finding.Code == code && finding.GoneAt == null)
            .InDivision(division)
            .Between(new ListQuery(From: from, To: to), finding => finding.FoundAt)
            .OrderByDescending(finding => finding.FoundAt)
            .Select(finding => finding.Id)
            .ToListAsync(ct);
        var chosen = new List<CheckFinding>();
        foreach (var some in ids.OrderByDescending(answered.Contains).Chunk(MaxFindings).TakeWhile(_ => chosen.Count < MaxFindings))
        {
            var read = await db.Findings.AsNoTracking().Where(finding => EF.Parameter(some).Contains(finding.Id)).ToListAsync(ct);
            chosen.AddRange(read.Where(finding => RecomputeFinding.CanReplay(finding, book)).OrderBy(finding => Array.IndexOf(some, finding.Id)));
        }
        return (ids.Count, [.. chosen.Take(MaxFindings)]);
    }
}
