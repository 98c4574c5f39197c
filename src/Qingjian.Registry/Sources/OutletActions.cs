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

    private static async Task<Results<Ok<Saved>, ProblemHttpResult>> Register(
        string id,
        OutletForm request,
        RegistryDb db,
        OutletCheck checks,
        LiveSignals live,
        CancellationToken ct
    )
    {
        if (await db.Enterprises.SingleOrDefaultAsync(e => e.Id == id, ct) is not { } owner)
            return Problems.NotFound();
        if (owner.Merged() is { } merged)
            return merged.ToProblem();
        List<Refusal> faults = [];
        List<FormNote> notes = [];
        var form = checks.Check(request, owner.Division, db.Today, faults, notes);
        await Doubles(form, id, null, db, faults, ct);
        if (faults.Join() is { } refusal)
            return refusal.ToProblem();
        var made = Make(form, owner.Id, owner.Division);
        db.Outlets.Add(made);
        await db.Commit(new AuditRecord("outlet.register", "outlet", made.Id, $"登记排放口{made.Code} {made.Name}").Publish(new SourceChanged(id, made.Id, null)), ct);
        live.Raise("sources");
        return TypedResults.Ok(new Saved(made.Id, made.Version, notes));
    }

    private static async Task<Results<Ok<Saved>, ProblemHttpResult>> Edit(
        string id,
        OutletForm request,
        RegistryDb db,
        OutletCheck checks,
        StationSnapshot stations,
        LiveSignals live,
        CancellationToken ct
    )
    {
        if (await db.Outlets.SingleOrDefaultAsync(o => o.Id == id, ct) is not { } row)
            return Problems.NotFound();
        List<Refusal> faults = [];
        List<FormNote> notes = [];
        if (request.Medium != row.Medium)
            faults.Add("medium", "介质不能更改：历史数据依它解释。请关闭此排放口，另行登记。");
        var form = checks.Check(request, row.Division, db.Today, faults, notes);
        await Doubles(form, row.EnterpriseId!, id, db, faults, ct);
        if (faults.Join() is { } refusal)
            return refusal.ToProblem();
        db.Entry(row).Property(o => o.Version).OriginalValue = request.Version;
        Put(form, row);
        db.Entry(row).State = EntityState.Modified;
        await db.Commit(new AuditRecord("outlet.edit", "outlet", id, $"修改排放口{row.Code} {row.Name}").Publish(new SourceChanged(row.EnterpriseId!, id, null)), ct);
        await stations.RefreshOf(row.EnterpriseId!, ct);
        live.Raise("sources");
        return TypedResults.Ok(new Saved(id, row.Version, notes));
    }

    private static async Task<Results<Ok<Saved>, ProblemHttpResult>> SetDuties(
        string id,
        DutiesForm request,
        RegistryDb db,
        DutiesCheck checks,
        StationSnapshot stations,
        LiveSignals live,
        CancellationToken ct
    )
    {
        if (await db.Outlets.SingleOrDefaultAsync(o => o.Id == id, ct) is not { } row)
            return Problems.NotFound();
        List<Refusal> faults = [];
        List<FormNote> notes = [];
        var form = checks.Check(request, row.Medium, faults, notes);
        if (faults.Join() is { } refusal)
            return refusal.ToProblem();

        db.Entry(row).Property(o => o.Version).OriginalValue = request.Version;
        db.Entry(row).State = EntityState.Modified;
        var before = await db.Factors.Where(f => f.OutletId == id).ToListAsync(ct);
        db.Factors.RemoveRange(before);
        db.Standards.RemoveRange(await db.Standards.Where(s => s.OutletId == id).ToListAsync(ct));
        db.Limits.RemoveRange(await db.Limits.Where(l => l.OutletId == id).ToListAsync(ct));
        db.Factors.AddRange(
            form.Factors.Select(
                (f, at) =>
                    new Factor
                    {
                        Id = NewId.Make(),
                        OutletId = id,
                        Code = f.Code,
                        Unit = f.Unit,
                        Decimals = f.Decimals,
                        YearlyTonnes = f.YearlyTonnes,
                        From = before.Find(known => known.Code == f.Code)?.From,
                        Order = at,
                    }
            )
        );
        db.Standards.AddRange(form.Standards.Select(s => Make(s, id)));
        db.Limits.AddRange(form.Limits.Select(l => Make(l, id)));
        await db.Commit(
            new AuditRecord("outlet.duties", "outlet", id, $"登记{row.Code}的因子{form.Factors.Count}项、标准{form.Standards.Count}项、限值{form.Limits.Count}条")
                .AddEvidence("config", form)
                .Publish(new SourceChanged(row.EnterpriseId!, id, null)),
            ct
        );
        await stations.RefreshOf(row.EnterpriseId!, ct);
        live.Raise("sources");
        return TypedResults.Ok(new Saved(id, row.Version, notes));
    }

    internal static async Task Doubles(OutletForm form, string enterprise, string? self, RegistryDb db, List<Refusal> faults, CancellationToken ct)
    {
        if (await db.Outlets.AnyAsync(o => o.EnterpriseId == enterprise && o.Code == form.Code && o.Id != self, ct))
            faults.Add("code", $"该企业已有编号为{form.Code}的排放口。");
    }

    internal static Outlet Make(OutletForm form, string enterpriseId, string division)
    {
        var made = new Outlet
        {
            Id = NewId.Make(),
            EnterpriseId = enterpriseId,
            Division = division,
            Code = form.Code,
            Name = form.Name,
            Medium = form.Medium,
        };
        Put(form, made);
        return made;
    }

    internal static Factor Make(KnownFactor factor, string outlet, int order) =>
        new()
        {
            Id = NewId.Make(),
            OutletId = outlet,
            Code = factor.Code,
            Unit = factor.Unit,
            Decimals = factor.Decimals,
            Order = order,
        };

    internal static OutletStandard Make(AppliedStandard standard, string outlet) =>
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

    internal static OutletLimit Make(OwnLimit l, string outlet) =>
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

    private static void Put(OutletForm form, Outlet row)
    {
        (row.Code, row.Name, row.ReferenceOxygen, row.BuiltOn, row.Traits) = (form.Code, form.Name, form.ReferenceOxygen, form.BuiltOn, form.Traits!);
        (row.Longitude, row.Latitude, row.Datum, row.Closed, row.Note) = (form.Longitude, form.Latitude, form.Datum, form.Closed, form.Note!);
    }
}
