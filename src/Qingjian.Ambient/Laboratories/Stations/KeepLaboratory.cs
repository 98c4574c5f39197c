namespace Qingjian.Ambient.Laboratories.Stations;

/// <summary>登记监测站: registers a station and amends it later.</summary>
internal static class KeepLaboratory
{
    private const int MaxArea = 100_000;

    internal sealed record Request(
        [FormField("所属机构", Hint = "人员和仪器取自该机构的人员名单和装备台账。")] string OrganisationId,
        [FormField("名称", Optional = true, MaxLength = 60, Hint = "不填默认为机构的全称。")] string? Name = null,
        [FormField("实验室面积（平方米）", Optional = true)] decimal? Area = null,
        [FormField("资质认定证书编号", Optional = true, MaxLength = 40)] string? Certificate = null
    );

    internal sealed record Change(
        long Version,
        [FormField("名称", MaxLength = 60)] string Name,
        [FormField("实验室面积（平方米）", Optional = true)] decimal? Area = null,
        [FormField("资质认定证书编号", Optional = true, MaxLength = 40)] string? Certificate = null
    ) : IRequest;

    internal sealed record Registered(string Id);

    public static async Task<Outcome<Registered>> Register(Request request, AmbientDb db, IPersonnel personnel, LiveSignals live, CancellationToken ct)
    {
        if ((FormFields.Validate(request) ?? ValidateArea(request.Area)) is { } fault)
            return fault;
        if ((await personnel.ListEmployers(ct)).FirstOrDefault(each => each.Card.Id == request.OrganisationId) is not { Card: var card })
            return Refusal.OfField("laboratory-organisation", "organisationId", "请选择管辖范围内的机构。");
        if (await db.Set<Laboratory>().IgnoreQueryFilters().AnyAsync(each => each.Id == card.Id, ct))
            return Refusal.OfField("laboratory-known", "organisationId", $"{card.Name}已经登记为监测站，请在其页面上修改。");
        var station = new Laboratory
        {
            Id = card.Id,
            Division = card.Division[..6],
            Name = UserInput.Line(request.Name) is { Length: > 0 } name ? name : card.Name,
            Area = request.Area,
            Certificate = UserInput.ToHalfWidth(request.Certificate ?? ""),
        };
        db.Add(station);
        await db.Commit(new AuditRecord("laboratory.register", Laboratory.Type, station.Id, $"登记监测站{station.Name}"), ct);
        live.Raise(Laboratory.Topic);
        return new Registered(station.Id);
    }

    public static async Task<Refusal?> Amend(
        [ById<AmbientDb>(ChecksVersion = true)] Laboratory station,
        Change request,
        AmbientDb db,
        LiveSignals live,
        CancellationToken ct
    )
    {
        if ((FormFields.Validate(request) ?? ValidateArea(request.Area)) is { } fault)
            return fault;
        (station.Name, station.Area, station.Certificate) = (UserInput.Line(request.Name), request.Area, UserInput.ToHalfWidth(request.Certificate ?? ""));
        await db.Commit(new AuditRecord("laboratory.amend", Laboratory.Type, station.Id, $"修改监测站{station.Name}"), ct);
        live.Raise(Laboratory.Topic);
        return null;
    }

    private static Refusal? ValidateArea(decimal? area) =>
        area is < 0 or > MaxArea ? Refusal.OfField("laboratory-area", "area", $"实验室面积应在0到{MaxArea}平方米之间；不详可留空。") : null;
}
