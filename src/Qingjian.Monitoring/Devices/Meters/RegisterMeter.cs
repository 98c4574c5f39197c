using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Devices.Meters;

/// <summary>登记、修改、停用用电监控点.</summary>
internal sealed class RegisterMeter(MonitoringDb db, ISources sources, IStations stations, LiveSignals live)
{
    internal sealed record RetireRequest(long Version, string Reason);

    public static void Map(RouteGroupBuilder meters)
    {
        meters
            .MapPost("/", async Task<Outcome<string>> (MeterForm form, RegisterMeter act, CancellationToken ct) => (await act.Create(form, ct)))
            .Requires(Permission.EditSources)
            .WithSummary("登记用电监测点");
        meters.MapPut("/{id}", Change).Requires(Permission.EditSources).WithSummary("修改用电监测点");
        meters.MapPost("/{id}/retire", Retire).Requires(Permission.EditSources).WithSummary("停用用电监测点");
    }

    /// <summary>Registers a meter and returns its id.</summary>
    public async Task<Outcome<string>> Create(MeterForm form, CancellationToken ct)
    {
        if (await sources.FindEnterprise(form.EnterpriseId, ct) is not { } enterprise)
            return Refusal.OfField("enterprise-unknown", "enterpriseId", "未找到该企业，请从列表中选择。");
        var others = await db.Set<MeterPoint>().Where(meter => meter.EnterpriseId == form.EnterpriseId && meter.RetiredAt == null).ToListAsync(ct);
        if (MeterForms.Validate(form, stations.Find(form.Mn), others) is { } fault)
            return fault;
        if (await ValidateOutlet(form.OutletId, enterprise.Id, sources, ct) is { } outletRefusal)
            return outletRefusal;
        var meter = new MeterPoint
        {
            Id = NewId.Make(),
            EnterpriseId = enterprise.Id,
            EnterpriseName = enterprise.Name,
            Division = enterprise.Division,
            Name = form.Name.Trim(),
            Kind = form.Kind,
            RatedKw = form.RatedKw,
            CtRatio = form.CtRatio,
            Mn = form.Mn.ToUpperInvariant(),
            Code = form.Code,
            OffShare = form.OffShare,
            IdleShare = form.IdleShare,
            OutletId = form.OutletId,
            CreatedAt = db.Now,
        };
        db.Add(meter);
        await db.Commit(
            new AuditRecord("meter.register", "meter", meter.Id, $"登记用电监控点：{enterprise.Name} {meter.Name}").AddEvidence("config", meter),
            ct
        );
        live.Raise("meters");
        return meter.Id;
    }

    [Signals("meters")]
    private static async Task<Refusal?> Change(string id, MeterForm form, MonitoringDb db, ISources sources, IStations stations, CancellationToken ct)
    {
        if (await db.Set<MeterPoint>().FirstOrDefaultAsync(each => each.Id == id && each.RetiredAt == null, ct) is not { } meter)
            return Refusal.NotFound;
        db.ExpectVersion(meter, form.Version);
        var others = await db.Set<MeterPoint>()
            .AsNoTracking()
            .Where(each => each.EnterpriseId == meter.EnterpriseId && each.Id != id && each.RetiredAt == null)
            .ToListAsync(ct);
        if (MeterForms.Validate(form with { EnterpriseId = meter.EnterpriseId! }, stations.Find(form.Mn), others) is { } fault)
            return fault;
        if (await ValidateOutlet(form.OutletId, meter.EnterpriseId!, sources, ct) is { } outletRefusal)
            return outletRefusal;
        (meter.Name, meter.RatedKw, meter.CtRatio, meter.Mn, meter.Code, meter.OffShare, meter.IdleShare, meter.OutletId) = (
            form.Name.Trim(),
            form.RatedKw,
            form.CtRatio,
            form.Mn.ToUpperInvariant(),
            form.Code,
            form.OffShare,
            form.IdleShare,
            form.OutletId
        );
        await db.Commit(new AuditRecord("meter.change", "meter", id, $"修改用电监控点：{meter.EnterpriseName} {meter.Name}").AddEvidence("config", meter), ct);
        return null;
    }

    private static async Task<Refusal?> ValidateOutlet(string? outlet, string enterprise, ISources sources, CancellationToken ct) =>
        outlet is null || (await sources.OutletsOf(enterprise, ct)).Any(each => each.Id == outlet)
            ? null
            : Refusal.OfField("meter-outlet", "outletId", "该企业没有该排放口，请从列表中选择。");

    [Signals("meters")]
    private static async Task<Refusal?> Retire(string id, RetireRequest request, MonitoringDb db, CancellationToken ct)
    {
        if (await db.Set<MeterPoint>().FirstOrDefaultAsync(each => each.Id == id && each.RetiredAt == null, ct) is not { } meter)
            return Refusal.NotFound;
        db.ExpectVersion(meter, request.Version);
        if (string.IsNullOrWhiteSpace(request.Reason))
            return Refusal.OfField("reason-missing", "reason", "请填写停用的原因，例如设备已拆除。");
        if (
            (await db.Set<MeterLinkage>().AsNoTracking().Where(each => each.EnterpriseId == meter.EnterpriseId && each.RetiredAt == null).ToListAsync(ct)).Find(
                each => each.Production.Contains(id) || each.Treatment.Contains(id)
            ) is
            { } linkage
        )
            return Refusal.Of("meter-linked", $"联动关系“{linkage.Name}”仍在使用该设备，请先修改或停用该联动关系。").WithStatus(StatusCodes.Status409Conflict);
        meter.RetiredAt = db.Now;
        await db.Commit(
            new AuditRecord("meter.retire", "meter", id, $"停用用电监控点：{meter.EnterpriseName} {meter.Name}") { Reason = request.Reason.Trim() },
            ct
        );
        return null;
    }
}
