namespace Qingjian.Matters.Emergencies;

/// <summary>Registers the report (接报) of an emergency, or the start of a drill. The response steps and their deadlines start at once.</summary>
internal static class BeginEmergency
{
    internal sealed record Request(
        [FormField<Emergency>(Example = "例如：某化工厂苯罐泄漏")] string Title,
        [FormField("级别", Hint = "按现有信息初步确定，之后可以调整")] EmergencyLevel Level,
        [FormField<Emergency>] DateTimeOffset HappenedAt,
        [FormField<Emergency>(Hint = "泄漏或排放的物质、数量和影响范围")] string Matter,
        [FormField<Emergency>(Optional = true)] string? EnterpriseId = null,
        [FormField("所在区县", Optional = true, Hint = "已选企业时无需填写")] string? Division = null,
        [FormField<Emergency>(Optional = true)] string? Place = null,
        [FormField("经度", Optional = true, Max = 180)] double? Longitude = null,
        [FormField("纬度", Optional = true, Max = 90)] double? Latitude = null,
        [FormField<Emergency>(Optional = true)] bool Drill = false,
        [FormField("接报时间", Optional = true, Hint = "如事后补登，请填写实际接报的时间，报告时限从此起算；不填默认为当前时间")]
            DateTimeOffset? ReportedAt = null
    );

    internal sealed record Begun(string Id);

    public static void Map(RouteGroupBuilder emergencies) => emergencies.MapPost("/", Handle).Requires(Permission.StandDuty).WithSummary("登记突发环境事件");

    private static async Task<Outcome<Begun>> Handle(
        [Validated] Request request,
        MattersDb db,
        ISources sources,
        IDivisions divisions,
        EmergencyLaw law,
        Workflow<Emergency> workflow,
        CancellationToken ct
    )
    {
        if (request.HappenedAt > db.Now)
            return Refusal.OfField("emergency-time", "happenedAt", "发生时间不能晚于当前时间。");
        var reported = request.ReportedAt?.ToUniversalTime() ?? db.Now;
        if (reported < request.HappenedAt || reported > db.Now)
            return Refusal.OfField("emergency-time", "reportedAt", "接报时间不得早于发生时间，不得晚于当前时间。");
        var firm = string.IsNullOrEmpty(request.EnterpriseId) ? null : await sources.FindEnterprise(request.EnterpriseId, ct);
        if (!string.IsNullOrEmpty(request.EnterpriseId) && firm is null)
            return Refusal.OfField("emergency-firm", "enterpriseId", "未找到该企业，或不在您的管辖范围内。");
        var division = firm?.Division ?? request.Division ?? "";
        if (divisions.Find(division) is null || !division.StartsWith(db.Caller.Division, StringComparison.Ordinal))
            return Refusal.OfField("emergency-division", "division", "请选择企业，或管辖范围内的区县。");
        var emergency = new Emergency
        {
            Id = NewId.Make(),
            Division = division,
            Title = request.Title.Trim(),
            Drill = request.Drill,
            Level = request.Level,
            Place = UserInput.Text(request.Place) is { Length: > 0 } place ? place : firm?.Address ?? divisions.NameOf(division),
            Longitude = request.Longitude ?? firm?.Longitude,
            Latitude = request.Latitude ?? firm?.Latitude,
            EnterpriseId = firm?.Id,
            Matter = request.Matter.Trim(),
            HappenedAt = request.HappenedAt,
            ReportedAt = reported,
            ReportedBy = db.Caller.Name,
            Steps = law.BuildSteps(request.Level, reported, BeijingTime.DayOf(reported)),
        };
        await workflow.Commit(emergency, workflow.BeginCreate(emergency, "begin", request.Drill ? "开始演练" : "接报，启动响应", ct));
        return new Begun(emergency.Id);
    }
}
