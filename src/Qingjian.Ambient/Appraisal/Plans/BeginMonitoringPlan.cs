namespace Qingjian.Ambient.Appraisal.Plans;

/// <summary>编制方案: creates a plan, starting with the lines of the previous year's plan if there is one.</summary>
internal static class BeginMonitoringPlan
{
    internal sealed record Request([FormField("区县")] string Division, [FormField("年度", Hint = "如上一年有方案，将先带入其点位和项目。")] int Year);

    internal sealed record Begun(string Id);

    public static async Task<Outcome<Begun>> Handle(
        Request request,
        AmbientDb db,
        IDivisions divisions,
        Workflow<MonitoringPlan> workflow,
        CancellationToken ct
    )
    {
        if (divisions.Find(request.Division) is not { Level: "county" } county || !county.Code.StartsWith(db.Caller.Division, StringComparison.Ordinal))
            return Refusal.OfField("monitoring-plan-county", "division", "请选择本辖区内的区县。");
        if (db.Today.Year is var thisYear && (request.Year < thisYear - 1 || request.Year > thisYear + 1))
            return Refusal.OfField("monitoring-plan-year", "year", "只能编制去年、今年或明年的方案，请核对年度。");
        var countyPlans = await db.Set<MonitoringPlan>().AsNoTracking().Where(each => each.Division == county.Code).ToListAsync(ct);
        if (countyPlans.Exists(each => each.Year == request.Year))
            return Refusal.OfField("monitoring-plan-known", "year", $"{county.Name}已有{request.Year}年的方案，请打开后修改。");
        var plan = new MonitoringPlan
        {
            Id = NewId.Make(),
            Division = county.Code,
            County = county.Name,
            Year = request.Year,
            Lines = countyPlans.Find(each => each.Year == request.Year - 1)?.Lines ?? [],
            BegunAt = db.Now,
        };
        await workflow.Commit(plan, workflow.BeginCreate(plan, "begin", "开始编制", ct));
        return new Begun(plan.Id);
    }
}
