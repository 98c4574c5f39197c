using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Appraisal.Plans;

/// <summary>添加点位. A line of the same site and pace is replaced.</summary>
internal sealed class PlanSite(ISites sites) : ActOn<MonitoringPlan, PlanSite.Request>
{
    /// <param name="Factors">Their codes.</param>
    internal sealed record Request(long Version, string SiteId, MonitoringPace Pace, IReadOnlyList<string> Factors, int FirstMonth = 1, int LastMonth = 12)
        : IAsk;

    public override async Task<Refusal?> Do(MonitoringPlan entity, Request ask, Work work)
    {
        if (await sites.Find(ask.SiteId, work.Cancellation) is not { } site || !site.Division.StartsWith(entity.Division, StringComparison.Ordinal))
            return Refusal.OfField("monitoring-plan-site", "siteId", $"请选择{entity.County}的点位。");
        List<PlannedFactor> factors = [.. sites.FactorsOf(site.Kind).Where(f => ask.Factors.Contains(f.Code)).Select(f => new PlannedFactor(f.Code, f.Name))];
        if (factors.Count == 0 || factors.Count < ask.Factors.Distinct().Count())
            return Refusal.OfField("monitoring-plan-factors", "factors", "请从这类点位的项目中至少选择一项。");
        if (ask.FirstMonth < 1 || ask.LastMonth > 12 || ask.FirstMonth > ask.LastMonth)
            return Refusal.OfField("monitoring-plan-months", "lastMonth", "月份应在1到12之间，结束不早于开始。");
        var line = new MonitoringTask(site.Id, site.Name, ask.Pace, factors, ask.FirstMonth, ask.LastMonth);
        var others = entity.Lines.Where(each => each.SiteId != site.Id || each.Pace != ask.Pace);
        entity.Lines = [.. others.Append(line).OrderBy(each => each.Pace).ThenBy(each => each.Site, StringComparer.Ordinal)];
        work.Say($"列入{site.Name}（{ask.Pace.InChinese()}）{factors.Count}个项目").Keep(line);
        return null;
    }
}
