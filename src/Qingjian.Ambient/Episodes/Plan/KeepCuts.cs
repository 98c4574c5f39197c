namespace Qingjian.Ambient.Episodes.Plan;

/// <summary>Enters, changes and removes one enterprise of the plan. A level that is in force keeps the plan that it began with.</summary>
internal static class KeepCuts
{
    /// <param name="Version">The version of the row being changed; null for a new row.</param>
    internal sealed record Request(
        [FormField("企业")] string EnterpriseId,
        [FormField("黄色预警压减（%）", Hint = "0为不限产，100为停产")] int Yellow,
        [FormField("橙色预警压减（%）")] int Orange,
        [FormField("红色预警压减（%）")] int Red,
        [FormField("颗粒物（千克/天）", Optional = true, Hint = "正常生产时的排放量，不详可留空")] decimal? Dust = null,
        [FormField("二氧化硫（千克/天）", Optional = true)] decimal? Sulphur = null,
        [FormField("氮氧化物（千克/天）", Optional = true)] decimal? Nitrogen = null,
        [FormField("VOCs（千克/天）", Optional = true)] decimal? Organics = null,
        long? Version = null,
        [FormField("黄色预警措施原文", Optional = true, MaxLength = EmissionCut.LongestWording, Hint = "停产工序和限行车辆")] string? YellowWording = null,
        [FormField("橙色预警措施原文", Optional = true, MaxLength = EmissionCut.LongestWording)] string? OrangeWording = null,
        [FormField("红色预警措施原文", Optional = true, MaxLength = EmissionCut.LongestWording)] string? RedWording = null
    );

    public static void Map(RouteGroupBuilder cuts)
    {
        cuts.MapPost("/", SaveCut).Requires(Permission.WriteReports).WithSummary("登记应急减排措施");
        cuts.MapDelete("/{id}", Remove).Requires(Permission.WriteReports).WithSummary("删除一项应急减排措施");
    }

    [Signals(EmissionCut.Topic)]
    private static async Task<Refusal?> SaveCut([Validated] Request request, AmbientDb db, ISources sources, CancellationToken ct)
    {
        if (await sources.FindEnterprise(request.EnterpriseId, ct) is not { } enterprise)
            return Refusal.OfField("enterprise-unknown", "enterpriseId", "企业不存在或不在您的辖区，请从列表中选择。");
        var cut = new EmissionCut
        {
            Id = enterprise.Id,
            EnterpriseName = enterprise.Name,
            Division = enterprise.Division,
            Yellow = request.Yellow,
            Orange = request.Orange,
            Red = request.Red,
            YellowWording = UserInput.Line(request.YellowWording),
            OrangeWording = UserInput.Line(request.OrangeWording),
            RedWording = UserInput.Line(request.RedWording),
            Daily = new(request.Dust, request.Sulphur, request.Nitrogen, request.Organics),
            Version = request.Version ?? 0,
        };
        if (cut.Validate() is { } fault)
            return fault;
        if (request.Version is null && await db.EmissionCuts.IgnoreQueryFilters().AnyAsync(each => each.Id == cut.Id, ct))
            return Refusal.OfField("cut-known", "enterpriseId", "该企业已在清单中，请在对应的行中修改。");
        db.Entry(cut).State = request.Version is null ? EntityState.Added : EntityState.Modified;
        await db.Commit(new AuditRecord("emission-cut.keep", EmissionCut.Type, cut.Id, $"应急减排清单：{cut.EnterpriseName}，{cut.InWords()}"), ct);
        return null;
    }

    [Signals(EmissionCut.Topic)]
    private static async Task<Refusal?> Remove([ById<AmbientDb>] EmissionCut cut, AmbientDb db, CancellationToken ct)
    {
        db.Remove(cut);
        await db.Commit(new AuditRecord("emission-cut.remove", EmissionCut.Type, cut.Id, $"将{cut.EnterpriseName}移出应急减排清单"), ct);
        return null;
    }
}
