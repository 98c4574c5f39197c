namespace Qingjian.Matters.Inquiry.Outreach;

/// <summary>谁执法谁普法: the stock of materials, and the visits on which they were used.</summary>
internal static class OutreachModule
{
    /// <param name="Uses">Visits on which it was used.</param>
    /// <param name="Left">Copies in stock, negative if more were handed out than were entered; null for a material that is only a file.</param>
    internal sealed record Row(
        string Id,
        string Title,
        OutreachMaterialKind Kind,
        string Summary,
        IReadOnlyList<string> FileIds,
        int Copies,
        int Uses,
        int Handed,
        int? Left,
        string MadeBy,
        DateTimeOffset MadeAt,
        OutreachMaterialState State
    );

    internal sealed record Material(
        string Id,
        string Title,
        OutreachMaterialKind Kind,
        string Summary,
        IReadOnlyList<string> FileIds,
        int Copies,
        string MadeBy,
        OutreachMaterialState State
    );

    private static readonly ListDefinition<OutreachMaterial, Row> Definition = new("普法材料", Permission.ReadClues, material => material.MadeAt)
    {
        ToRows = Counted,
        ["title"] = new("名称", 36),
        ["kind"] = new("种类", 14),
        ["state"] = new("状态"),
        ["uses"] = new("使用（次）", 13),
        ["handed"] = new("已发放（份）", 15),
        ["left"] = new("库存（份）", 13) { EmptyText = "电子版" },
        ["copies"] = new("累计入库（份）", 16) { Hidden = true },
        ["madeBy"] = new("登记人", 14),
        ["summary"] = new("内容简介", 40) { Hidden = true },
    };

    public static IServiceCollection AddOutreach(this IServiceCollection services)
    {
        services.AddRows(model =>
        {
            model.Entity<OutreachMaterial>().Property(material => material.FileIds).AsJson();
            model.Entity<OutreachHandout>();
        });
        services.Corrects<OutreachMaterial>(it => it.CorrectedBy("edit").WithdrawnBy("retire"));
        return services
            .AddWorkflow<MattersDb, OutreachMaterial>(OutreachMaterialStateMachine.Table)
            .AddAttachments<MattersDb, OutreachMaterial>(nameof(OutreachMaterial.FileIds), Permission.ReadClues);
    }

    public static void MapOutreach(this IEndpointRouteBuilder app)
    {
        ListOutreach.Map(app.MapGroup("/api/outreach").WithTags("tasks"));
        var materials = app.MapGroup("/api/outreach-materials").WithTags("tasks");
        materials.MapPost("/", AddMaterial.Handle).Requires(Permission.HandleTasks).WithSummary("登记普法材料");
        materials.MapList(OutreachMaterialStateMachine.Table, Definition);
        materials.MapDetails(Permission.ReadClues, (OutreachMaterial m) =>
            new Material(m.Id, m.Title, m.Kind, m.Summary, m.FileIds, m.Copies, m.MadeBy, m.State)
        );
        materials.MapWorkflow(OutreachMaterialStateMachine.Table);
    }

    // All users share one stock, so the visits of every area count.
    private static async Task<List<Row>> Counted(List<OutreachMaterial> materials, MattersDb db, CancellationToken ct)
    {
        var ids = materials.ConvertAll(material => material.Id);
        var usageById = await db.Set<OutreachHandout>()
            .Where(each => ids.Contains(each.MaterialId) && !db.Withdrawals.Any(withdrawal => withdrawal.Id == each.TaskId))
            .GroupBy(each => each.MaterialId)
            .Select(same => new
            {
                same.Key,
                Uses = same.Count(),
                Copies = same.Sum(each => each.Copies),
            })
            .ToDictionaryAsync(same => same.Key, ct);
        return materials.ConvertAll(m =>
        {
            var (uses, handed) = usageById.TryGetValue(m.Id, out var usage) ? (usage.Uses, usage.Copies) : (0, 0);
            int? left = m.Copies > 0 ? m.Copies - handed : null;
            return new Row(m.Id, m.Title, m.Kind, m.Summary, m.FileIds, m.Copies, uses, handed, left, m.MadeBy, m.MadeAt, m.State);
        });
    }
}
