using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Appraisal.Plans;

/// <summary>添加点位. A line of the same site and pace is replaced.</summary>
internal sealed class PlanSite(ISites sites) : EntityAction<MonitoringPlan, PlanSite.Request>
{
    /// <param name="Factors">Their codes.</param>
    internal sealed record Request(
        long Version,
        [FormField("点位", Code = "monitoring-plan-site")] string SiteId,
        [FormField("频次")] MonitoringPace Pace,
        [FormField("项目", Code = "monitoring-plan-factors")] IReadOnlyList<string> Factors,
        [FormField("开始月份")] int FirstMonth = 1,
        [FormField("结束月份")] int LastMonth = 12
    ) : IRequest;

    public override async Task<Refusal?> Execute(MonitoringPlan entity, Request request, UnitOfWork work)
    {
        if (await sites.Find(request.SiteId, work.Cancellation) is not { } site || !site.Division.StartsWith(entity.Division, StringComparison.Ordinal))
            return Refusal.OfField("monitoring-plan-site", "siteId", $"请选择{entity.County}的点位。");
        List<PlannedFactor> factors =
        [
            .. sites.FactorsOf(site.Kind).Where(f => request.Factors.Contains(f.Code)).Select(f => new PlannedFactor(f.Code, f.Name)),
        ];
        if (factors.Count == 0 || factors.Count < request.Factors.Distinct().Count())
            return Refusal.OfField("monitoring-plan-factors", "factors", "请从该类点位的项目中至少选择一项。");
        if (request.FirstMonth < 1 || request.LastMonth > 12 || request.FirstMonth > request.LastMonth)
            return Refusal.OfField("monitoring-plan-months", "lastMonth", "月份应在1到12之间，结束不早于开始。");
        var line = new MonitoringTask(site.Id, site.Name, request.Pace, factors, request.FirstMonth, request.LastMonth);
        var others = entity.Lines.Where(each => each.SiteId != site.Id || each.Pace != request.Pace);
        entity.Lines = [.. others.Append(line).OrderBy(each => each.Pace).ThenBy(each => each.Site, StringComparer.Ordinal)];
        work.AddHistory($"列入{site.Name}（{request.Pace.InChinese()}）{factors.Count}个项目").AddEvidenceDetail(line);
        return null;
    }
}
