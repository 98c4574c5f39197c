namespace Qingjian.Matters.Inquiry.OffSite;

/// <summary>调取材料 from an enterprise.</summary>
internal static class AskForMaterial
{
    internal sealed record Request(
        [FormField("企业")] string EnterpriseId,
        [FormField<MaterialRequest>("所需材料", Example = "例如：12月的治污设施运行台账、药剂采购单据")] string What,
        [FormField<MaterialRequest>(Code = "material-due")] DateOnly DueOn
    );

    internal sealed record Asked(string Id);

    public static void Map(RouteGroupBuilder requests) => requests.MapPost("/", Handle).Requires(Permission.CheckOrders).WithSummary("向企业调取材料");

    public static MaterialRequest Make(SourceEnterprise firm, string what, DateOnly dueOn, MattersDb db) =>
        new()
        {
            Id = NewId.Make(),
            Division = firm.Division,
            EnterpriseId = firm.Id,
            EnterpriseName = firm.Name,
            What = what,
            DueOn = dueOn,
            AskedBy = db.Caller.Name,
            AskedById = db.Caller.PersonId,
            AskedAt = db.Now,
        };

    private static async Task<Outcome<Asked>> Handle(
        [Validated] Request request,
        MattersDb db,
        ISources sources,
        Workflow<MaterialRequest> workflow,
        CancellationToken ct
    )
    {
        if (await sources.FindEnterprise(request.EnterpriseId, ct) is not { } firm)
            return Refusal.OfField("material-firm", "enterpriseId", "未找到该企业，或不在您的管辖范围内。");
        var materialRequest = Make(firm, request.What.Trim(), request.DueOn, db);
        await workflow.Commit(materialRequest, workflow.BeginCreate(materialRequest, "ask", "调取材料", ct));
        return new Asked(materialRequest.Id);
    }
}
