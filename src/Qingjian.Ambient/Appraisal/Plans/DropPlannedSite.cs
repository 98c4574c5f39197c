namespace Qingjian.Ambient.Appraisal.Plans;

/// <summary>移除 a line of the plan.</summary>
internal sealed class DropPlannedSite : EntityAction<MonitoringPlan, DropPlannedSite.Request>
{
    internal sealed record Request(long Version, string SiteId, MonitoringPace Pace) : IRequest;

    public override Task<Refusal?> Execute(MonitoringPlan entity, Request request, UnitOfWork work)
    {
        if (entity.Lines.FirstOrDefault(each => each.SiteId == request.SiteId && each.Pace == request.Pace) is not { } line)
            return Task.FromResult<Refusal?>(Refusal.Of("monitoring-plan-site", "方案中没有该行，请刷新页面。"));
        entity.Lines = [.. entity.Lines.Where(each => each != line)];
        work.AddHistory($"移除{line.Site}（{line.Pace.InChinese()}）").AddEvidenceDetail(line);
        return Task.FromResult<Refusal?>(null);
    }
}
