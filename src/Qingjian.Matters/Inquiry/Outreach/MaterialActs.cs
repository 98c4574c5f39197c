namespace Qingjian.Matters.Inquiry.Outreach;

/// <summary>登记普法材料.</summary>
internal static class AddMaterial
{
    internal sealed record Request(
        [FormField("名称", MaxLength = 100, Example = "例如：排污许可管理条例问答")] string Title,
        [FormField("种类")] OutreachMaterialKind Kind,
        [FormField("内容简介", Optional = true, MaxLength = 500)] string? Summary = null,
        [FormField("文件", Optional = true)] IReadOnlyList<string>? FileIds = null,
        [FormField("印制份数", Optional = true, Max = 1_000_000, Hint = "如只有电子版，无需填写")] int? Copies = null
    );

    internal sealed record Added(string Id);

    public static async Task<Outcome<Added>> Handle(
        [Validated] Request request,
        MattersDb db,
        FileStore files,
        Workflow<OutreachMaterial> workflow,
        CancellationToken ct
    )
    {
        if (await files.CheckFileIds(request.FileIds, ct) is { } fault)
            return fault;
        var (title, area) = (request.Title.Trim(), db.Caller.DivisionCode);
        await db.ClaimUnique(["material", area, title], ct);
        if (await db.Set<OutreachMaterial>().AnyAsync(each => each.Title == title && each.Area == area && each.State == OutreachMaterialState.InUse, ct))
            return Refusal.OfField("material-double", "title", "已有该材料；如为加印，请在该材料的页面入库。");
        var material = new OutreachMaterial
        {
            Id = NewId.Make(),
            Area = area,
            Title = title,
            Kind = request.Kind,
            Summary = UserInput.Text(request.Summary),
            FileIds = request.FileIds ?? [],
            Copies = request.Copies ?? 0,
            MadeBy = db.Caller.Name,
            MadeAt = db.Now,
        };
        await workflow.Commit(
            material,
            workflow.BeginCreate(material, "add", material.Copies > 0 ? $"登记普法材料，入库{material.Copies}份" : "登记普法材料", ct)
        );
        return new Added(material.Id);
    }
}

/// <summary>入库.</summary>
internal sealed class RestockMaterial : EntityAction<OutreachMaterial, RestockMaterial.Request>
{
    internal sealed record Request(long Version, [FormField("入库份数", Min = 1, Max = 1_000_000)] int Copies) : IRequest;

    public override Task<Refusal?> Guard(OutreachMaterial entity, UnitOfWork work) => Task.FromResult(entity.CheckMaintainer(work.Caller));

    public override Task<Refusal?> Execute(OutreachMaterial entity, Request request, UnitOfWork work)
    {
        entity.Copies += request.Copies;
        work.AddHistory($"入库{request.Copies}份，累计{entity.Copies}份");
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>修改: the history keeps the earlier content.</summary>
internal sealed class EditMaterial(FileStore files) : EntityAction<OutreachMaterial, EditMaterial.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("名称", MaxLength = 100)] string Title,
        [FormField("种类")] OutreachMaterialKind Kind,
        [FormField("累计入库份数", Max = 10_000_000)] int Copies,
        [FormField("内容简介", Optional = true, MaxLength = 500)] string? Summary = null,
        [FormField("更换文件", Optional = true, Hint = "不上传则保留原文件")] IReadOnlyList<string>? FileIds = null
    ) : IRequest;

    public override Task<Refusal?> Guard(OutreachMaterial entity, UnitOfWork work) => Task.FromResult(entity.CheckMaintainer(work.Caller));

    public override async Task<Refusal?> Execute(OutreachMaterial entity, Request request, UnitOfWork work)
    {
        if (await files.CheckFileIds(request.FileIds, work.Cancellation) is { } lacking)
            return lacking;
        var oldText = DescribeMaterial(entity);
        (entity.Title, entity.Kind, entity.Copies, entity.Summary) = (request.Title.Trim(), request.Kind, request.Copies, UserInput.Text(request.Summary));
        if (request.FileIds is { Count: > 0 })
            entity.FileIds = request.FileIds;
        work.AddHistory($"修改：{oldText} → {DescribeMaterial(entity)}{(request.FileIds is { Count: > 0 } ? "；更换文件" : "")}");
        return null;
    }

    private static string DescribeMaterial(OutreachMaterial material) => $"{material.Title}，{material.Kind.InChinese()}，{material.Copies}份";
}
