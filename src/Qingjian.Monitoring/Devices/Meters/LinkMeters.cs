using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Devices.Meters;

/// <summary>登记、修改、停用生产与治理设施的联动关系.</summary>
internal sealed class LinkMeters(MonitoringDb db, ISources sources, LiveSignals live)
{
    public static void Map(RouteGroupBuilder meters)
    {
        meters
            .MapPost("/linkages", async Task<Outcome<string>> (LinkageForm form, LinkMeters act, CancellationToken ct) => (await act.Create(form, ct)))
            .Requires(Permission.EditSources)
            .WithSummary("新建产污与治污的用电关联规则");
        meters.MapPut("/linkages/{id}", Change).Requires(Permission.EditSources).WithSummary("修改用电关联规则");
        meters.MapPost("/linkages/{id}/retire", Retire).Requires(Permission.EditSources).WithSummary("停用用电关联规则");
    }

    /// <summary>Creates a linkage and returns its id.</summary>
    public async Task<Outcome<string>> Create(LinkageForm form, CancellationToken ct)
    {
        if (await sources.FindEnterprise(form.EnterpriseId, ct) is not { } enterprise)
            return Refusal.OfField("enterprise-unknown", "enterpriseId", "未找到该企业，请从列表中选择。");
        if (MeterForms.Validate(form, await LoadMeters(db, enterprise.Id, ct)) is { } fault)
            return fault;
        var linkage = new MeterLinkage
        {
            Id = NewId.Make(),
            EnterpriseId = enterprise.Id,
            EnterpriseName = enterprise.Name,
            Division = enterprise.Division,
            Name = form.Name.Trim(),
            Production = form.Production,
            Treatment = form.Treatment,
            Relation = form.Relation,
            LeadMinutes = form.LeadMinutes,
            LagMinutes = form.LagMinutes,
            CreatedAt = db.Now,
        };
        db.Add(linkage);
        await db.Commit(
            new AuditRecord("linkage.register", "linkage", linkage.Id, $"登记联动关系：{enterprise.Name} {linkage.Name}").AddEvidence("config", linkage),
            ct
        );
        live.Raise("meters");
        return linkage.Id;
    }

    [Signals("meters")]
    private static async Task<Refusal?> Change(string id, LinkageForm form, MonitoringDb db, CancellationToken ct)
    {
        if (await db.Set<MeterLinkage>().FirstOrDefaultAsync(each => each.Id == id && each.RetiredAt == null, ct) is not { } linkage)
            return Refusal.NotFound;
        db.ExpectVersion(linkage, form.Version);
        if (MeterForms.Validate(form with { EnterpriseId = linkage.EnterpriseId! }, await LoadMeters(db, linkage.EnterpriseId!, ct)) is { } fault)
            return fault;
        (linkage.Name, linkage.Production, linkage.Treatment, linkage.Relation, linkage.LeadMinutes, linkage.LagMinutes) = (
            form.Name.Trim(),
            form.Production,
            form.Treatment,
            form.Relation,
            form.LeadMinutes,
            form.LagMinutes
        );
        await db.Commit(
            new AuditRecord("linkage.change", "linkage", id, $"修改联动关系：{linkage.EnterpriseName} {linkage.Name}").AddEvidence("config", linkage),
            ct
        );
        return null;
    }

    [Signals("meters")]
    private static async Task<Refusal?> Retire(string id, RegisterMeter.RetireRequest request, MonitoringDb db, CancellationToken ct)
    {
        if (await db.Set<MeterLinkage>().FirstOrDefaultAsync(each => each.Id == id && each.RetiredAt == null, ct) is not { } linkage)
            return Refusal.NotFound;
        db.ExpectVersion(linkage, request.Version);
        if (string.IsNullOrWhiteSpace(request.Reason))
            return Refusal.OfField("reason-missing", "reason", "请填写停用的原因。");
        linkage.RetiredAt = db.Now;
        await db.Commit(
            new AuditRecord("linkage.retire", "linkage", id, $"停用联动关系：{linkage.EnterpriseName} {linkage.Name}") { Reason = request.Reason.Trim() },
            ct
        );
        return null;
    }

    private static Task<List<MeterPoint>> LoadMeters(MonitoringDb db, string enterprise, CancellationToken ct) =>
        db.Set<MeterPoint>().AsNoTracking().Where(each => each.EnterpriseId == enterprise && each.RetiredAt == null).ToListAsync(ct);
}
