using Qingjian.Registry.Contract;
using Qingjian.Registry.Sources.Checks;
using Qingjian.Registry.Stations;

namespace Qingjian.Registry.Sources;

/// <summary>新增、修改排放口；登记因子、标准与限值.</summary>
internal static class OutletActions
{
    public static void Map(RouteGroupBuilder sources, RouteGroupBuilder outlets)
    {
        sources.MapPost("/{id}/outlets", Register).Requires(Permission.EditSources).WithSummary("给企业登记排放口");
        outlets.MapPut("/{id}", Edit).Requires(Permission.EditSources).WithSummary("修改排放口");
        outlets.MapPost("/standards", ApplyStandard.Handle).Requires(Permission.EditSources).WithSummary("给几个排放口指定执行标准");
        outlets.MapPut("/{id}/duties", SetDuties).Requires(Permission.EditSources).WithSummary("设置排放口的监测因子、标准和限值");
    }

    [Signals("sources")]
    private static async Task<Outcome<StableSaved>> Register(
        [ById<RegistryDb>] Enterprise owner,
        StableOutletRequest request,
        RegistryDb db,
        OutletCheck checks,
        CancellationToken ct
    )
    {
        if (owner.CheckNotMerged() is { } merged)
            return merged;
        List<Refusal> faults = [];
        List<FormNote> notes = [];
        var form = checks.Check(request, owner.Division, db.Today, faults, notes);
        await CheckDuplicateCode(form, owner.Id, ownId: null, db, faults, ct);
        if (faults.Join() is { } refusal)
            return refusal;
        var newOutlet = CreateOutlet(form, owner.Id, owner.Division);
        db.Outlets.Add(newOutlet);
        await db.Commit(
            new AuditRecord("outlet.register", "outlet", newOutlet.Id, $"登记排放口{newOutlet.Code} {newOutlet.Name}").Publish(
                new SourceChanged(owner.Id, newOutlet.Id, MonitorId: null)
            ),
            ct
        );
        return StableSaved.Of(newOutlet.Id, newOutlet.Version, notes);
    }

    [Signals("sources")]
    private static async Task<Outcome<StableSaved>> Edit(
        [ById<RegistryDb>] Outlet row,
        StableOutletRequest request,
        RegistryDb db,
        OutletCheck checks,
        StationSnapshot stations,
        CancellationToken ct
    )
    {
        List<Refusal> faults = [];
        List<FormNote> notes = [];
        if (request.Medium != row.Medium)
            faults.Add("medium", "介质不能更改：历史数据以其为依据。请关闭此排放口，另行登记。");
        var form = checks.Check(request, row.Division, db.Today, faults, notes);
        await CheckDuplicateCode(form, row.EnterpriseId!, row.Id, db, faults, ct);
        if (faults.Join() is { } refusal)
            return refusal;
        db.Entry(row).Property(o => o.Version).OriginalValue = request.Version;
        ApplyForm(form, row);
        db.Entry(row).State = EntityState.Modified;
        await db.Commit(
            new AuditRecord("outlet.edit", "outlet", row.Id, $"修改排放口{row.Code} {row.Name}").Publish(
                new SourceChanged(row.EnterpriseId!, row.Id, MonitorId: null)
            ),
            ct
        );
        await stations.RefreshOf(row.EnterpriseId!, ct);
        return StableSaved.Of(row.Id, row.Version, notes);
    }

    [Signals("sources")]
    private static async Task<Outcome<Saved>> SetDuties(
        [ById<RegistryDb>] Outlet row,
        DutiesForm request,
        RegistryDb db,
        DutiesCheck checks,
        StationSnapshot stations,
        CancellationToken ct
    )
    {
        List<Refusal> faults = [];
        List<FormNote> notes = [];
        var form = checks.Check(request, row.Medium, faults, notes);
        foreach (var (at, standard) in form.Standards.Index())
            if (BoundaryLimits.Check(row.Medium, row.Name, standard, form.Standards.Take(at), $"standards[{at}].category") is { } mixed)
                faults.Add(mixed);
        if (faults.Join() is { } refusal)
            return refusal;

        db.Entry(row).Property(o => o.Version).OriginalValue = request.Version;
        db.Entry(row).State = EntityState.Modified;
        var oldFactors = await db.Factors.Where(f => f.OutletId == row.Id).ToListAsync(ct);
        db.Factors.RemoveRange(oldFactors);
        db.Standards.RemoveRange(await db.Standards.Where(s => s.OutletId == row.Id).ToListAsync(ct));
        db.Limits.RemoveRange(await db.Limits.Where(l => l.OutletId == row.Id).ToListAsync(ct));
        db.Factors.AddRange(
            form.Factors.Select(
                (f, at) =>
                    new Factor
                    {
                        Id = NewId.Make(),
                        OutletId = row.Id,
                        Code = f.Code,
                        Unit = f.Unit,
                        Decimals = f.Decimals,
                        YearlyTonnes = f.YearlyTonnes,
                        From = oldFactors.Find(known => known.Code == f.Code)?.From,
                        Order = at,
                    }
            )
        );
        db.Standards.AddRange(form.Standards.Select(s => CreateStandard(s, row.Id)));
        db.Limits.AddRange(form.Limits.Select(l => CreateLimit(l, row.Id)));
        await db.Commit(
            new AuditRecord(
                "outlet.duties",
                "outlet",
                row.Id,
                $"登记{row.Code}的因子{form.Factors.Count}项、标准{form.Standards.Count}项、限值{form.Limits.Count}条"
            )
                .AddEvidence("config", form)
                .Publish(new SourceChanged(row.EnterpriseId!, row.Id, MonitorId: null)),
            ct
        );
        await stations.RefreshOf(row.EnterpriseId!, ct);
        return new Saved(row.Id, row.Version, notes);
    }

    internal static async Task CheckDuplicateCode(
        StableOutletRequest form,
        string enterprise,
        string? ownId,
        RegistryDb db,
        List<Refusal> faults,
        CancellationToken ct
    )
    {
        if (await db.Outlets.AnyAsync(o => o.EnterpriseId == enterprise && o.Code == form.Code && o.Id != ownId, ct))
            faults.Add("code", $"该企业已有编号为{form.Code}的排放口。");
    }

    internal static Outlet CreateOutlet(StableOutletRequest form, string enterpriseId, string division)
    {
        var newOutlet = new Outlet
        {
            Id = NewId.Make(),
            EnterpriseId = enterpriseId,
            Division = division,
            Code = form.Code,
            Name = form.Name,
            Medium = form.Medium,
        };
        ApplyForm(form, newOutlet);
        return newOutlet;
    }

    internal static Factor CreateFactor(KnownFactor factor, string outlet, int order) =>
        new()
        {
            Id = NewId.Make(),
            OutletId = outlet,
            Code = factor.Code,
            Unit = factor.Unit,
            Decimals = factor.Decimals,
            Order = order,
        };

    internal static OutletStandard CreateStandard(AppliedStandard standard, string outlet) =>
        new()
        {
            Id = NewId.Make(),
            OutletId = outlet,
            StandardNo = standard.StandardNo,
            Category = standard.Category,
            Units = standard.Units,
            From = standard.From,
            Until = standard.Until,
        };

    internal static OutletLimit CreateLimit(OwnLimit l, string outlet) =>
        new()
        {
            Id = NewId.Make(),
            OutletId = outlet,
            Code = l.Code,
            Period = l.Period,
            Lower = l.Lower,
            Upper = l.Upper,
            Unit = l.Unit,
            Basis = l.Basis,
            Reference = l.Reference,
            From = l.From,
            Until = l.Until,
        };

    private static void ApplyForm(StableOutletRequest form, Outlet row)
    {
        (row.Code, row.Name, row.ReferenceOxygen, row.BuiltOn, row.Traits) = (form.Code, form.Name, form.ReferenceOxygen, form.BuiltOn, form.Traits!);
        (row.Longitude, row.Latitude, row.Datum, row.Closed, row.Note) = (form.Longitude, form.Latitude, form.Datum, form.Closed, form.Note!);
    }
}
