using Qingjian.Registry.Contract;
using Qingjian.Registry.Sources.Checks;
using Qingjian.Registry.Stations;

namespace Qingjian.Registry.Sources;

/// <summary>The id and version of a saved record, with notes that the user should still look at.</summary>
[StableSchema("Saved")]
internal sealed record Saved(string Id, long Version, IReadOnlyList<FormNote> Notes);

/// <summary>新增企业、修改企业.</summary>
internal static class EnterpriseActions
{
    public static void Map(RouteGroupBuilder sources)
    {
        sources.MapPost("/", Register).Requires(Permission.KeepSources).WithSummary("登记企业");
        sources.MapPut("/{id}", Edit).Requires(Permission.KeepSources).WithSummary("修改企业");
    }

    [Signals("sources")]
    private static async Task<Outcome<Saved>> Register(EnterpriseForm request, RegistryDb db, EnterpriseCheck checks, CancellationToken ct)
    {
        List<Refusal> faults = [];
        List<FormNote> notes = [];
        var form = checks.Check(request, db.Caller.Division, faults, notes);
        form = await Doubles(form, null, db, faults, notes, ct);
        if (faults.Join() is { } refusal)
            return refusal;
        var made = Make(form, db.Now);
        db.Enterprises.Add(made);
        await db.Commit(new AuditRecord("source.register", "source", made.Id, $"登记企业{made.Name}").Publish(new SourceChanged(made.Id, null, null)), ct);
        return new Saved(made.Id, made.Version, notes);
    }

    [Signals("sources")]
    private static async Task<Outcome<Saved>> Edit([ById<RegistryDb>] Enterprise row, EnterpriseForm request, RegistryDb db, EnterpriseCheck checks, MoveSource move, StationSnapshot stations, CancellationToken ct)
    {
        if (row.Merged() is { } merged)
            return merged;
        List<Refusal> faults = [];
        List<FormNote> notes = [];
        var form = checks.Check(request with { Kind = request.Kind ?? row.Kind }, db.Caller.Division, faults, notes, stored: row);
        form = await Doubles(form with { LegalName = form.LegalName ?? row.LegalName }, row, db, faults, notes, ct);
        if (faults.Join() is { } refusal)
            return refusal;
        db.Entry(row).Property(e => e.Version).OriginalValue = request.Version;
        var title = TitleOf(row, form);
        await Change(row, form, db, move, ct);
        await db.Commit(new AuditRecord("source.edit", "source", row.Id, title).Publish(new SourceChanged(row.Id, null, null)), ct);
        await stations.RefreshOf(row.Id, ct);
        return new Saved(row.Id, row.Version, notes);
    }

    private static string TitleOf(Enterprise row, EnterpriseForm form)
    {
        var state = form.State switch
        {
            _ when form.State == row.State => "",
            EnterpriseState.Stopped => "，改为停产",
            EnterpriseState.Closed => "，改为关闭",
            _ => "，恢复生产",
        };
        return $"修改企业{form.Name}{(form.Name == row.Name ? "" : $"，原名{row.Name}")}{state}";
    }

    /// <summary>Applies a checked form to a registered enterprise; the caller commits.</summary>
    internal static async Task Change(Enterprise row, EnterpriseForm form, RegistryDb db, MoveSource move, CancellationToken ct)
    {
        var (from, name) = (row.Division, row.Name);
        Put(form, row);
        await move.Renamed(name, row, ct);
        await move.Corrected(from, row, ct);
        db.Entry(row).State = EntityState.Modified;
    }

    // A plant must be unique among those with its credit code; without a code, its name must be unique.
    private static async Task<EnterpriseForm> Doubles(
        EnterpriseForm form,
        Enterprise? stored,
        RegistryDb db,
        List<Refusal> faults,
        List<FormNote> notes,
        CancellationToken ct
    )
    {
        var self = stored?.Id;
        if (form.CreditCode is { } code)
        {
            var others = (await SisterPlants.Of(code, db, ct)).FindAll(e => e.Id != self);
            return SisterPlants.Check(form, others, db.Caller.Division, stored?.CreditCode != code, faults, notes);
        }
        if (
            (await db.Enterprises.Where(e => e.Id != self).Select(e => e.Name).ToListAsync(ct)).Exists(name =>
                UserInput.NameKey(name) == UserInput.NameKey(form.Name)
            )
        )
            faults.Add("name", $"“{form.Name}”已经登记，请勿重复登记。");
        return form;
    }

    internal static Enterprise Make(EnterpriseForm form, DateTimeOffset now)
    {
        var made = new Enterprise
        {
            Id = NewId.Make(),
            Name = form.Name,
            Division = form.Division,
            Industry = form.Industry,
            CreatedAt = now,
            HasUniqueName = true,
        };
        Put(form, made);
        return made;
    }

    private static void Put(EnterpriseForm form, Enterprise row)
    {
        if (row.Name.Length > 0 && row.Name != form.Name)
            row.AlsoFoundBy += $" {row.Name.ToLowerInvariant()}";
        (row.Name, row.CreditCode, row.PermitNo, row.Division, row.Industry) = (form.Name, form.CreditCode, form.PermitNo, form.Division, form.Industry);
        (row.Address, row.LegalRepresentative, row.ContactName) = (form.Address ?? "", form.LegalRepresentative ?? "", form.ContactName ?? "");
        (row.Longitude, row.Latitude, row.Datum) = (form.Longitude, form.Latitude, form.Datum);
        (row.Tags, row.State, row.Note) = (form.Tags!, form.State, form.Note ?? "");
        (row.Kind, row.LegalName) = (form.Kind ?? row.Kind, form.LegalName ?? row.LegalName);
        row.CreditCodeUnknown = form is { CreditCode: null, NoCreditCode: false };
        if (form.ContactPhone is { } phone)
            row.ContactPhone = phone;
    }
}
