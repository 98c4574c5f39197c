using Qingjian.Matters.Contract;

namespace Qingjian.Matters.Targeting;

/// <summary>A visit that has reported back.</summary>
/// <param name="Industry">Two digits of GB/T 4754.</param>
/// <param name="Routine">Nothing pointed at the enterprise, so it shows what is found anywhere.</param>
internal sealed record PastVisit(string EnterpriseId, string Industry, DateTimeOffset At, bool Found, bool Routine);

/// <summary>A reason for an enterprise's place in the ranking.</summary>
/// <param name="Say">Chinese, with numbers.</param>
/// <param name="Path">The console address of the data that the reason refers to.</param>
internal sealed record TargetReason(string Say, string Path);

/// <summary>The find rates learnt from past visits: for the area, for each industry and enterprise, and for each model.</summary>
internal sealed class Experience
{
    private readonly TargetingRule rule;
    private readonly Belief areaBelief;
    private readonly ILookup<string, PastVisit> visitsByFirm;
    private readonly Dictionary<string, (int Found, int Visits)> countsByIndustry;
    private readonly Dictionary<string, (double Found, double Visits)> countsByModel = [];

    /// <param name="rule">The settings.</param>
    /// <param name="visits">The visits of the learning period.</param>
    /// <param name="answers">The hits that led to a visit, and whether it found something.</param>
    public Experience(TargetingRule rule, IReadOnlyList<PastVisit> visits, IEnumerable<(IReadOnlyList<HitBehind> Hits, bool Found)> answers)
    {
        var routine = visits.Where(visit => visit.Routine).ToList();
        this.rule = rule;
        areaBelief = new Belief(rule.BasePercent / 100.0, rule.BaseVisits).UpdateWith(routine.Count(visit => visit.Found), routine.Count);
        visitsByFirm = visits.ToLookup(visit => visit.EnterpriseId);
        countsByIndustry = routine.GroupBy(visit => visit.Industry).ToDictionary(same => same.Key, same => (same.Count(visit => visit.Found), same.Count()));
        // One visit is one verdict, shared among its models by their parts: a slight hit does not inherit the finds of a grave one beside it.
        foreach (var (hits, found) in answers)
        {
            var gravest = SelectGravest(hits);
            foreach (var hit in gravest)
            {
                var (share, modelCounts) = ((double)(hit.Part / gravest.Sum(each => each.Part)), countsByModel.GetValueOrDefault(hit.Code));
                countsByModel[hit.Code] = (modelCounts.Found + (found ? share : 0), modelCounts.Visits + share);
            }
        }
    }

    /// <summary>Selects the heaviest hit of each model, leaving out hits with no weight.</summary>
    public static List<HitBehind> SelectGravest(IEnumerable<HitBehind> hits) =>
        [.. hits.Where(hit => hit.Part > 0).OrderByDescending(hit => hit.Part).DistinctBy(hit => hit.Code)];

    /// <summary>When officers last reported back from an enterprise; null where they never did.</summary>
    public DateTimeOffset? LastVisit(string enterpriseId) => visitsByFirm[enterpriseId].Max(visit => (DateTimeOffset?)visit.At);

    /// <summary>The chance that a visit finds something, and why.</summary>
    /// <param name="firm">Id of the enterprise.</param>
    /// <param name="industry">Two digits.</param>
    /// <param name="openHits">Its hits that no visit has answered, one of each model.</param>
    /// <param name="since">The first day of the learning period.</param>
    public (FindChance Chance, List<TargetReason> Reasons) EstimateChance(string firm, string industry, IEnumerable<HitBehind> openHits, DateOnly since)
    {
        var (firmVisits, industryCounts) = (visitsByFirm[firm].ToList(), countsByIndustry.GetValueOrDefault(industry));
        var (othersFound, otherVisits) = (
            industryCounts.Found - firmVisits.Count(visit => visit is { Routine: true, Found: true }),
            industryCounts.Visits - firmVisits.Count(visit => visit.Routine)
        );
        var industryBelief = (areaBelief with { Visits = rule.BaseVisits }).UpdateWith(othersFound, otherVisits);
        var belief = (industryBelief with { Visits = rule.OwnVisits }).UpdateWith(firmVisits.Count(visit => visit.Found), firmVisits.Count);
        var (reasons, visitsPath) = (new List<TargetReason>(), $"/datasets/inspections/rows?measure=find-rate&from={since:O}&where=");
        var informativeHits = openHits.Select(hit => (Hit: hit, Behind: EstimateHitRate(hit))).Where(each => each.Behind.Mean > areaBelief.Mean);
        foreach (var (hit, hitBelief) in informativeHits.OrderByDescending(each => each.Behind.Mean).Take(rule.MostModels))
        {
            belief = belief.CombineWithHit(hitBelief, areaBelief.Mean);
            var basisText = countsByModel.TryGetValue(hit.Code, out var modelCounts)
                ? $"参考了折合{modelCounts.Visits:0.#}次的核查结论"
                : "尚无核查结论，按权重推算";
            reasons.Add(
                new(
                    $"命中“{hit.Name}”，估计查实率{hitBelief.Mean * 100:0}%（{basisText}）",
                    hit.HitId is { } id ? $"/findings/{id}" : $"/clues?enterpriseId={firm}"
                )
            );
        }
        if (firmVisits.Count > 0)
            reasons.Add(new($"本企业检查过{firmVisits.Count}次，{firmVisits.Count(visit => visit.Found)}次发现问题", $"{visitsPath}enterprise:{firm}"));
        var peers = otherVisits > 0 ? $"同行业其他企业日常检查{otherVisits}次，{othersFound}次发现问题" : "同行业其他企业尚无日常检查";
        reasons.Add(new($"{peers}，估计发现率{industryBelief.Mean * 100:0}%", $"{visitsPath}industry:{industry}"));
        return (rule.WithInterval(belief.Mean, belief.Visits), reasons);
    }

    private Belief EstimateHitRate(HitBehind hit)
    {
        var modelCounts = countsByModel.GetValueOrDefault(hit.Code);
        return new Belief(areaBelief.Mean + (1 - areaBelief.Mean) * (double)hit.Part * rule.HitPercent / 100, rule.HitVisits).UpdateWith(
            modelCounts.Found,
            modelCounts.Visits
        );
    }
}
