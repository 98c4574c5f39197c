namespace Qingjian.Matters.Campaigns;

/// <summary>The kinds of source that a survey can discover.</summary>
internal enum FoundKind
{
    [Label("入河排污口")]
    Outfall,

    [Label("工厂、作坊")]
    Plant,

    [Label("畜禽养殖场")]
    Farm,

    [Label("施工工地")]
    Site,
}

/// <summary>登记新发现 on a stretch of a survey (排查): the discovered source gets its own file, and a point with its photo is added beside the stretch.</summary>
internal sealed class DiscoverSource(MattersDb db, ISources sources, IDivisions divisions, FileStore files)
    : EntityAction<CampaignPoint, DiscoverSource.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("种类")] FoundKind Kind,
        [FormField("名称", MaxLength = 100, Example = "例如：丹江左岸二龙桥下排污口")] string Name,
        [FormField("经度")] double Longitude,
        [FormField("纬度")] double Latitude,
        [FormField("照片")] IReadOnlyList<string> FileIds,
        [FormField("责任主体", MaxLength = 100, Optional = true, Hint = "如暂不清楚，可留空，之后在档案中补充")] string? Owner = null
    ) : IRequest;

    public override async Task<bool> IsOffered(CampaignPoint entity, UnitOfWork work) => await Guard(entity, work) is null;

    public override async Task<Refusal?> Guard(CampaignPoint entity, UnitOfWork work) =>
        await db.FindAsync<Campaign>([entity.CampaignId], work.Cancellation) is { Kind: CampaignKind.Survey, State: CampaignState.Running }
            ? null
            : Refusal.Of("survey-not-running", "只有进行中的排查可以登记新发现的污染源。");

    public override async Task<Refusal?> Execute(CampaignPoint entity, Request request, UnitOfWork work)
    {
        if (
            divisions.LocateOrAssume(request.Longitude, request.Latitude, work.Caller.DivisionCode) is not { } division
            || !division.StartsWith(work.Caller.Division, StringComparison.Ordinal)
        )
            return Refusal.OfField("survey-place", "longitude", "位置不在管辖范围内，请核对经度和纬度是否填反。");
        if (
            (await files.Find([.. request.FileIds], work.Cancellation)).Count(file => file.Type.StartsWith("image/", StringComparison.Ordinal))
            < request.FileIds.Distinct().Count()
        )
            return Refusal.OfField("survey-photos", "fileIds", "请上传现场的照片，请勿用其他文件。");
        var (name, key) = (UserInput.Line(request.Name), UserInput.NameKey(request.Name));
        var discoveredNames = await db.Set<CampaignPoint>()
            .Where(each => each.State == PointState.Discovered)
            .Select(each => each.Name)
            .ToListAsync(work.Cancellation);
        if ((await sources.AllEnterprises(work.Cancellation)).Select(each => each.Name).Concat(discoveredNames).Any(known => UserInput.NameKey(known) == key))
            return Refusal.OfField("survey-known", "name", $"“{name}”已经有档案；如确为另一处，请在名称中注明位置。");
        var owner = $"责任主体：{(UserInput.Text(request.Owner) is { Length: > 0 } named ? named : "待查")}";
        var point = new CampaignPoint
        {
            Id = NewId.Make(),
            CampaignId = entity.CampaignId,
            Division = division,
            Name = name,
            EnterpriseId = NewId.Make(),
            Longitude = request.Longitude,
            Latitude = request.Latitude,
            Near = entity.Name,
            Group = entity.Group,
            Note = owner,
            FileIds = request.FileIds,
            VisitedBy = work.Caller.Name,
            VisitedAt = work.Now,
            State = PointState.Discovered,
        };
        var kind = CodeOf(request.Kind);
        work.AddHistory($"发现{name}")
            .Create(point, "discover", $"在{entity.Name}排查发现，{owner}")
            .Publish(
                new SourceFound(
                    point.EnterpriseId,
                    kind,
                    name,
                    division,
                    request.Longitude,
                    request.Latitude,
                    $"{work.Caller.Name}在{entity.Name}排查发现。{owner}"
                )
            );
        return null;
    }

    /// <summary>The kind as <c>law/source-entries</c> names it.</summary>
    public static string CodeOf(FoundKind kind) =>
        kind switch
        {
            FoundKind.Outfall => "river-outfall",
            FoundKind.Farm => "livestock",
            FoundKind.Site => "building-site",
            _ => "industry",
        };
}
