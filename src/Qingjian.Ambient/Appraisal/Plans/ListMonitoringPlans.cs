namespace Qingjian.Ambient.Appraisal.Plans;

internal static class ListMonitoringPlans
{
    internal sealed record Row(string Id, string Division, string County, int Year, int Manual, int Automatic, DateTimeOffset Since, MonitoringPlanState State);

    public static readonly ListDefinition<MonitoringPlan, Row> Definition = new("监测方案", Permission.ReadReports, plan => plan.BegunAt, plan => ToRow(plan))
    {
        ["county"] = new("区县"),
        ["year"] = new("年度"),
        ["state"] = new("状态"),
        ["manual"] = new("手工点位"),
        ["automatic"] = new("自动点位"),
        ["since"] = new("最近办理"),
    };

    private static Row ToRow(MonitoringPlan p) =>
        new(p.Id, p.Division, p.County, p.Year, CountSites(p, automatic: false), CountSites(p, automatic: true), p.Since, p.State);

    private static int CountSites(MonitoringPlan plan, bool automatic) =>
        plan.Lines.Where(line => line.IsAutomatic() == automatic).DistinctBy(line => line.SiteId).Count();
}
