using System.Linq.Expressions;
using Qingjian.Judgement.Patterns;
using Qingjian.Monitoring.Checking.Checks;
using Qingjian.Monitoring.Checking.Morning;
using Qingjian.Monitoring.Contract;
using Qingjian.Platform.Core.Datasets;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Checking.Feedback;

/// <summary>Answers other modules' queries from the findings.</summary>
internal sealed class ModelHits(MonitoringDb db, ISources sources, UnvisitedMatters unvisited) : IModelHits
{
    private const int AtOnce = 2_000;

    private static readonly Expression<Func<CheckFinding, ModelHit>> Counted = f => new(f.Id, f.Code, f.Name, f.EnterpriseId!, f.ToAt, f.Score, f.Weight);

    public async Task<ToldHit?> Find(string id, CancellationToken ct) =>
        await db.Findings.AsNoTracking().FirstOrDefaultAsync(finding => finding.Id == id, ct) is { } f
            ? new(new(f.Id, f.Code, f.Name, f.EnterpriseId!, f.ToAt, f.Score, f.Weight), f.OutletId, f.Division, f.FactorName, f.FromAt, f.Say, f.Counts)
            : null;

    public Task<IReadOnlyList<UnvisitedMatter>> Unvisited(
        DateTimeOffset since,
        Func<string, DateTimeOffset?> lastVisit,
        CancellationToken ct,
        string? enterpriseId = null
    ) => unvisited.Of(since, lastVisit, enterpriseId, ct);

    public async Task<IReadOnlyDictionary<string, ModelHit>> Hits(IEnumerable<string> ids, CancellationToken ct)
    {
        var found = new List<ModelHit>();
        foreach (var some in ids.Distinct().Chunk(AtOnce))
            found.AddRange(await db.Findings.Where(finding => EF.Parameter(some).Contains(finding.Id)).Select(Counted).ToListAsync(ct));
        return found.ToDictionary(hit => hit.Id);
    }

    public async Task<IReadOnlyList<ToldSuspicion>> Suspicions(
        IReadOnlyCollection<string> outletIds,
        DateTimeOffset first,
        DateTimeOffset last,
        CancellationToken ct
    ) =>
        await db
            .Suspicions.Where(each => EF.Parameter(outletIds).Contains(each.OutletId) && each.ToAt >= first && each.ToAt <= last)
            .Select(each => new ToldSuspicion(each.OutletId, each.FromAt, each.ToAt, each.ToldAt, each.FindingIds, each.ToldBy != null))
            .ToListAsync(ct);

    public async Task<Outcome<IReadOnlyList<OutletPast>>> Past(string division, DateOnly from, DateOnly to, PatternRule rule, CancellationToken ct)
    {
        if (await Around(division, from, to, rule).CountAsync(ct) > IDataset.Max)
            return Refusal.Of("dataset-too-many", $"这个范围内的异常发现超过 {IDataset.Max / 10_000} 万条，请缩短时间或者选一个地区。");
        return await WholePast(division, from, to, rule, ct);
    }

    /// <summary>Loads the past hits without a limit on their number, for background work.</summary>
    public async Task<List<OutletPast>> WholePast(string division, DateOnly from, DateOnly to, PatternRule rule, CancellationToken ct)
    {
        var (since, until) = (BeijingTime.StartOf(from), BeijingTime.StartOf(to.AddDays(1)));
        var (before, after) = (since.AddDays(-rule.ClueAgainDays), until.AddDays(rule.ClueAgainDays));
        var hits = await Around(division, from, to, rule)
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
        var told = clues.Where(each => each.ToldBy is null).ToLookup(each => each.OutletId, each => each.ToldAt);
        var made = clues.Where(each => each.ToldBy is not null).ToLookup(each => each.OutletId, each => each.ToldAt);
        var spells = await db.Spells(null, before, ct);
        var ofOutlets = hits.ToLookup(each => each.OutletId, each => Decided(each.OutletId, each.Hit));
        var outlets = await sources.Outlets([.. ofOutlets.Select(same => same.Key)], ct);
        return [.. outlets.Values.Select(outlet => new OutletPast(outlet, new(ofOutlets[outlet.Id], told[outlet.Id], since, until, rule.ScoreDays)))];

        // No setting undoes what a person decided: a hit stops counting when he makes a clue of its outlet or accepts it as usual.
        PastHit Decided(string outlet, PastHit hit)
        {
            var kind = new PatternHit(hit.Code, hit.Factor, default, default, 0, 0, hit.Score, "") { Falls = hit.Falls };
            var usual = spells[GatheredMatter.KeyOf(outlet, rule.CauseOf(hit.Code).Code)]
                .Where(spell => hit.To <= spell.Until() && spell.Usual.Covers(kind))
                // A clue raised during the spell shows that the spell ended early.
                .Where(spell => !told[outlet].Any(at => at > spell.DecidedAt && at < spell.Until()))
                .Select(spell => spell.DecidedAt);
            var clued = made[outlet].Where(at => hit.To < at.AddDays(rule.ClueAgainDays));
            return hit with { EndedAt = usual.Concat(clued).Select(at => (DateTimeOffset?)at).Append(hit.EndedAt).Min() };
        }
    }

    private IQueryable<CheckFinding> Around(string division, DateOnly from, DateOnly to, PatternRule rule)
    {
        var (since, until) = (BeijingTime.StartOf(from.AddDays(-rule.ScoreDays)), BeijingTime.StartOf(to.AddDays(1 + rule.ScoreDays)));
        return db.Findings.InDivision(division).Where(finding => finding.ToAt > since && finding.FoundAt < until);
    }
}
