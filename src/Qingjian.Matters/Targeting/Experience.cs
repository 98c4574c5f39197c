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
    private readonly Belief area;
    private readonly ILookup<string, PastVisit> ofFirms;
    private readonly Dictionary<string, (int Found, int Visits)> ofIndustries;
    private readonly Dictionary<string, (double Found, double Visits)> ofModels = [];

    /// <param name="rule">The settings.</param>
    /// <param name="visits">The visits of the learning period.</param>
    /// <param name="answers">The hits that led to a visit, and whether it found something.</param>
    public Experience(TargetingRule rule, IReadOnlyList<PastVisit> visits, IEnumerable<(IReadOnlyList<HitBehind> Hits, bool Found)> answers)
    {
        var routine = visits.Where(visit => visit.Routine).ToList();
        this.rule = rule;
        area = new Belief(rule.BasePercent / 100.0, rule.BaseVisits).After(routine.Count(visit => visit.Found), routine.Count);
        ofFirms = visits.ToLookup(visit => visit.EnterpriseId);
        ofIndustries = routine.GroupBy(visit => visit.Industry).ToDictionary(same => same.Key, same => (same.Count(visit => visit.Found), same.Count()));
        // One visit is one verdict, shared among its models by their parts: a slight hit does not inherit the finds of a grave one beside it.
        foreach (var (hits, found) in answers)
        {
            var gravest = Gravest(hits);
            foreach (var hit in gravest)
            {
                var (share, known) = ((double)(hit.Part / gravest.Sum(each => each.Part)), ofModels.GetValueOrDefault(hit.Code));
                ofModels[hit.Code] = (known.Found + (found ? share : 0), known.Visits + share);
            }
        }
    }

    /// <summary>Selects the heaviest hit of each model, leaving out hits with no weight.</summary>
    public static List<HitBehind> Gravest(IEnumerable<HitBehind> hits) =>
        [.. hits.Where(hit => hit.Part > 0).OrderByDescending(hit => hit.Part).DistinctBy(hit => hit.Code)];

    /// <summary>When officers last reported back from an enterprise; null where they never did.</summary>
    public DateTimeOffset? LastVisit(string enterpriseId) => ofFirms[enterpriseId].Max(visit => (DateTimeOffset?)visit.At);

    /// <summary>The chance that a visit finds something, and why.</summary>
    /// <param name="firm">Id of the enterprise.</param>
    /// <param name="industry">Two digits.</param>
    /// <param name="open">Its hits that no visit has answered, one of each model.</param>
    /// <param name="since">The first day of the learning period.</param>
    public (FindChance Chance, List<TargetReason> Reasons) Of(string firm, string industry, IEnumerable<HitBehind> open, DateOnly since)
    {
        var (own, all) = (ofFirms[firm].ToList(), ofIndustries.GetValueOrDefault(industry));
        var (othersFound, others) = (all.Found - own.Count(visit => visit is { Routine: true, Found: true }), all.Visits - own.Count(visit => visit.Routine));
        var ofIndustry = (area with { Visits = rule.BaseVisits }).After(othersFound, others);
        var belief = (ofIndustry with { Visits = rule.OwnVisits }).After(own.Count(visit => visit.Found), own.Count);
        var (reasons, visited) = (new List<TargetReason>(), $"/datasets/inspections/rows?measure=find-rate&from={since:O}&where=");
        var telling = open.Select(hit => (Hit: hit, Behind: Behind(hit))).Where(each => each.Behind.Mean > area.Mean);
        foreach (var (hit, behind) in telling.OrderByDescending(each => each.Behind.Mean).Take(rule.MostModels))
        {
            belief = belief.Or(behind, area.Mean);
            var ground = ofModels.TryGetValue(hit.Code, out var known) ? $"参考了折合{known.Visits:0.#}次的核查结论" : "还没有核查结论，按权重推算";
            reasons.Add(
                new($"命中“{hit.Name}”，估计查实率{behind.Mean * 100:0}%（{ground}）", hit.HitId is { } id ? $"/findings/{id}" : $"/clues?enterpriseId={firm}")
            );
        }
        if (own.Count > 0)
            reasons.Add(new($"本企业检查过{own.Count}次，{own.Count(visit => visit.Found)}次发现问题", $"{visited}enterprise:{firm}"));
        var peers = others > 0 ? $"同行业其他企业日常检查{others}次，{othersFound}次发现问题" : "同行业其他企业还没有日常检查";
        reasons.Add(new($"{peers}，估计发现率{ofIndustry.Mean * 100:0}%", $"{visited}industry:{industry}"));
        return (rule.Banded(belief.Mean, belief.Visits), reasons);
    }

    private Belief Behind(HitBehind hit)
    {
        var known = ofModels.GetValueOrDefault(hit.Code);
        return new Belief(area.Mean + (1 - area.Mean) * (double)hit.Part * rule.HitPercent / 100, rule.HitVisits).After(known.Found, known.Visits);
    }
}
