using System.Linq.Expressions;
using Qingjian.Judgement.Patterns;
using Qingjian.Monitoring.Checking.Checks;
using Qingjian.Monitoring.Checking.Morning;
using Qingjian.Monitoring.Checking.SelfTests;
using Qingjian.Monitoring.Contract;
using Qingjian.Platform.Core.Datasets;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Checking.Feedback;

/// <summary>Answers other modules' queries from the findings.</summary>
internal sealed class ModelHits(MonitoringDb db, ISources sources, UnvisitedMatters unvisited) : IModelHits
{
    private const int BatchSize = 2_000;

    private static readonly Expression<Func<CheckFinding, ModelHit>> ToModelHit = f => new(f.Id, f.Code, f.Name, f.EnterpriseId!, f.ToAt, f.Score, f.Weight);

    public async Task<HitDetails?> Find(string id, CancellationToken ct) =>
        await db.Findings.AsNoTracking().FirstOrDefaultAsync(finding => finding.Id == id, ct) is { } f
            ? new(new(f.Id, f.Code, f.Name, f.EnterpriseId!, f.ToAt, f.Score, f.Weight), f.OutletId, f.Division, f.FactorName, f.FromAt, f.Say, f.Counts)
            : null;

    public Task<List<string>> ListBlindFactors(string enterpriseId, CancellationToken ct) =>
        db.Set<FactorTest>()
            .Where(test => test.EnterpriseId == enterpriseId && test.Sight == Sight.Blind)
            .OrderBy(test => test.OutletId)
            .ThenBy(test => test.Factor)
            .Select(test => test.OutletName + "的" + test.FactorName)
            .ToListAsync(ct);

    public Task<IReadOnlyList<UnvisitedMatter>> ListUnvisited(
        DateTimeOffset since,
        Func<string, DateTimeOffset?> lastVisit,
        CancellationToken ct,
        string? enterpriseId = null
    ) => unvisited.ListMatters(since, lastVisit, enterpriseId, ct);

    public async Task<IReadOnlyDictionary<string, ModelHit>> LoadHits(IEnumerable<string> ids, CancellationToken ct)
    {
        var found = new List<ModelHit>();
        foreach (var some in ids.Distinct().Chunk(BatchSize))
            found.AddRange(await db.Findings.Where(finding => EF.Parameter(some).Contains(finding.Id)).Select(ToModelHit).ToListAsync(ct));
        return found.ToDictionary(hit => hit.Id);
    }

    public async Task<IReadOnlyList<ReportedSuspicion>> ListSuspicions(
        IReadOnlyCollection<string> outletIds,
        DateTimeOffset first,
        DateTimeOffset last,
        CancellationToken ct
    ) =>
        await db
            .Suspicions.Where(each => EF.Parameter(outletIds).Contains(each.OutletId) && each.ToAt >= first && each.ToAt <= last)
            .Select(each => new ReportedSuspicion(each.OutletId, each.FromAt, each.ToAt, each.ToldAt, each.FindingIds, each.ToldBy != null))
            .ToListAsync(ct);

    public async Task<Outcome<IReadOnlyList<OutletPast>>> LoadPast(string division, DateOnly from, DateOnly to, PatternRule rule, CancellationToken ct)
    {
        if (await QueryFindingsAround(division, from, to, rule).CountAsync(ct) > IDataset.MaxRows)
            return Refusal.Of("dataset-too-many", $"该范围内的异常发现超过 {IDataset.MaxRows / 10_000} 万条，请缩短时间或选一个地区。");
        return await LoadWholePast(division, from, to, rule, ct);
    }

    /// <summary>Loads the past hits without a limit on their number, for background work.</summary>
    public async Task<List<OutletPast>> LoadWholePast(string division, DateOnly from, DateOnly to, PatternRule rule, CancellationToken ct)
    {
        var (since, until) = (BeijingTime.StartOf(from), BeijingTime.StartOf(to.AddDays(1)));
        var (before, after) = (since.AddDays(-rule.ClueAgainDays), until.AddDays(rule.ClueAgainDays));
        var hits = await QueryFindingsAround(division, from, to, rule)
            .Select(f => new
            {
                f.OutletId,
                Hit = new PastHit(f.Code, f.Score, f.FoundAt, f.ToAt, f.SetAsideAt ?? f.GoneAt)
                {
                    From = f.FromAt,
                    Factor = f.Factor,
                    Falls = f.Falls,
                    Nearness = f.Nearness,
                    Doubt = f.Doubt,
                },
            })
            .ToListAsync(ct);
        var clues = await db.Suspicions.AsNoTracking().InDivision(division).Where(each => each.ToldAt > before && each.ToldAt < after).ToListAsync(ct);
        var automaticClues = clues.Where(each => each.ToldBy is null).ToLookup(each => each.OutletId, each => each.ToldAt);
        var manualClues = clues.Where(each => each.ToldBy is not null).ToLookup(each => each.OutletId, each => each.ToldAt);
        var spells = await db.LoadSpells(outletId: null, before, ct);
        var hitsByOutlet = hits.ToLookup(each => each.OutletId, each => ApplyDecisions(each.OutletId, each.Hit));
        var usualPeaks = await FactorTest.LoadUsualPeaks(db, outletId: null, ct);
        var outlets = await sources.LoadOutlets([.. hitsByOutlet.Select(same => same.Key)], ct);
        return
        [
            .. outlets.Values.Select(outlet => new OutletPast(
                outlet,
                new(hitsByOutlet[outlet.Id], automaticClues[outlet.Id], since, until, rule.ScoreDays) { UsualPeaks = usualPeaks(outlet.Id) }
            )),
        ];

        // No setting undoes what a person decided: a hit stops counting when he makes a clue of its outlet or accepts it as usual.
        PastHit ApplyDecisions(string outlet, PastHit hit)
        {
            var kind = new PatternHit(hit.Code, hit.Factor, default, default, 0, 0, hit.Score, "") { Falls = hit.Falls };
            var acceptedAt = spells[GatheredMatter.KeyOf(outlet, rule.CauseOf(hit.Code).Code)]
                .Where(spell => hit.To <= spell.Until() && spell.Usual.Covers(kind))
                // A clue raised during the spell shows that the spell ended early.
                .Where(spell => !automaticClues[outlet].Any(at => at > spell.DecidedAt && at < spell.Until()))
                .Select(spell => spell.DecidedAt);
            var cluedAt = manualClues[outlet].Where(at => hit.To < at.AddDays(rule.ClueAgainDays));
            return hit with { EndedAt = acceptedAt.Concat(cluedAt).Select(at => (DateTimeOffset?)at).Append(hit.EndedAt).Min() };
        }
    }

    private IQueryable<CheckFinding> QueryFindingsAround(string division, DateOnly from, DateOnly to, PatternRule rule)
    {
        var (since, until) = (BeijingTime.StartOf(from.AddDays(-rule.ScoreDays)), BeijingTime.StartOf(to.AddDays(1 + rule.ScoreDays)));
        return db.Findings.InDivision(division).Where(finding => finding.ToAt > since && finding.FoundAt < until);
    }
}
