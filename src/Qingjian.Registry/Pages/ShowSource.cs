using Qingjian.Registry.Contract;
using Qingjian.Registry.Law;
using Qingjian.Registry.Places;
using Qingjian.Registry.Sources;

namespace Qingjian.Registry.Pages;

/// <summary>企业档案: the enterprise with its outlets, monitors and monitoring obligations.</summary>
internal static class ShowSource
{
    internal sealed record Contact(string Name, string Phone);

    internal sealed record Asking(string Reason);

    public static void Map(RouteGroupBuilder sources)
    {
        sources.MapGet("/{id}", Handle).Requires(Permission.FindSources).WithSummary("企业档案");
        sources.MapPost("/{id}/contact", UnmaskContact).Requires(Permission.ReadSources).WithSummary("查看企业的完整联系方式");
    }

    /// <param name="id">Source.</param>
    /// <param name="on">A past Beijing day: the file as it was stored when that day ended, with the limits that applied on that day.</param>
    internal static async Task<Outcome<StableSource>> Handle(
        string id,
        DateOnly? on,
        RegistryDb db,
        Divisions divisions,
        ISourceRules rules,
        Conditions conditions,
        EntryLaw kinds,
        ListLaw lists,
        CancellationToken ct
    )
    {
        if (!await db.Enterprises.AnyAsync(e => e.Id == id, ct))
            return Refusal.NotFound;
        var day = on ?? db.Today;
        if (day > db.Today)
            return Refusal.OfField("source-future", "on", $"{day:yyyy年M月d日}尚未到，请选择今天以前的日期。");
        if (await SourceRows.Read(db, id, on is null ? null : BeijingTime.EndOf(day), ct) is not { } file)
            return Refusal.OfField("source-not-yet", "on", $"{day:yyyy年M月d日}尚未登记，请选择较晚的日期。");
        var (e, outlets) = (file.Enterprise, file.Outlets);
        var exemptingLists = lists.Now.Where(list => list.ExemptsVisit).Select(list => list.Code).ToList();
        var monitors = await db.Monitors.AsNoTracking().Where(m => m.EnterpriseId == id).OrderBy(m => m.State).ThenBy(m => m.Mn).ToListAsync(ct);
        var monitorIds = monitors.Select(m => m.Id).ToList();
        var bindings = (await db.Bindings.AsNoTracking().Where(b => monitorIds.Contains(b.MonitorId)).ToListAsync(ct)).ToLookup(b => b.MonitorId);
        if (on is not null)
            monitors.RemoveAll(m => !bindings[m.Id].Any(b => b.From <= day && (b.Until is null || day <= b.Until)));
        var sisters =
            on is null && e.CreditCode is { } code
                ? await db.Enterprises.AsNoTracking().Where(other => other.CreditCode == code && other.Id != id).OrderBy(other => other.Name).ToListAsync(ct)
                : [];
        var outletsById = outlets.ToDictionary(o => o.Id);
        var condition = on is null ? (await conditions.LoadLookup([id], ct))(id, e.State, e.Kind) : Conditions.FromState(e.State, e.Kind, kinds.Now);

        var view = new StableSource(
            e.Id,
            e.Name,
            e.CreditCode,
            e.PermitNo,
            e.Division,
            divisions.NameOf(e.Division),
            e.Industry,
            divisions.IndustryName(e.Industry),
            e.Address,
            e.LegalRepresentative,
            e.ContactName,
            PersonalText.MaskPhone(e.ContactPhone),
            e.Longitude,
            e.Latitude,
            e.Datum,
            e.Tags,
            e.State,
            e.Note,
            e.Version,
            condition.Word,
            condition.Tone,
            [
                .. outlets.Select(o => new StableOutlet(
                    o.Id,
                    o.Code,
                    o.Name,
                    o.Medium,
                    o.ReferenceOxygen,
                    o.BuiltOn,
                    o.Traits,
                    o.Longitude,
                    o.Latitude,
                    o.Datum,
                    o.Closed,
                    o.Note,
                    o.Version,
                    [
                        .. file.Factors[o.Id]
                            .Select(f => new StableOutletFactor(f.Code, rules.FindFactor(f.Code)?.Name ?? f.Code, f.Unit, f.Decimals, f.YearlyTonnes)),
                    ],
                    [
                        .. file.Standards[o.Id]
                            .OrderByDescending(s => s.From)
                            .Select(s => new StableOutletStandard(s.StandardNo, s.Category, s.Units, s.From, s.Until)),
                    ],
                    [
                        .. file.Limits[o.Id]
                            .OrderBy(l => l.Code, StringComparer.Ordinal)
                            .ThenByDescending(l => l.From)
                            .Select(l => new StableOutletLimit(l.Code, l.Period, l.Lower, l.Upper, l.Unit, l.Basis, l.Reference, l.From, l.Until)),
                    ],
                    rules.LimitsOf(file.DutiesOf(o, day))
                )),
            ],
            [
                .. monitors.Select(m => new StableLogger(
                    m.Id,
                    m.Mn,
                    m.Name,
                    m.Edition,
                    m.Medium,
                    m.SystemType,
                    m.CrcMode,
                    m.AcceptWrongLength,
                    m.AcceptWrongPassword,
                    m.RtdInterval,
                    m.MinInterval,
                    m.DataTimeIsPeriodEnd,
                    m.SealedKey is not null,
                    m.State,
                    m.SuccessorId,
                    m.Maker,
                    m.Model,
                    m.Version,
                    [
                        .. bindings[m.Id]
                            .Where(b => outletsById.ContainsKey(b.OutletId))
                            .OrderByDescending(b => b.From)
                            .Select(b => new StableLoggerBinding(
                                b.Id,
                                b.OutletId,
                                outletsById[b.OutletId].Code,
                                outletsById[b.OutletId].Name,
                                b.Codes,
                                b.Record,
                                b.From,
                                b.Until
                            )),
                    ]
                )),
            ],
            e.Kind,
            kinds.Now.SourceName(e.Kind),
            BeijingTime.DayOf(e.CreatedAt),
            await db
                .Listings.Where(l => l.EnterpriseId == id && l.From != null && l.From <= day && (l.Until == null || l.Until >= day))
                .Where(l => on != null || l.State == Listings.ListingState.Listed)
                .OrderBy(l => l.ListName)
                .Select(l => new StableSourceListing(l.Id, l.ListName, l.Until, exemptingLists.Contains(l.List)))
                .ToListAsync(ct),
            await db
                .Labelled.Where(l => db.Caller.EnterpriseId == null && l.EnterpriseId == id && l.From <= day && (l.Until == null || l.Until > day))
                .Join(db.Labels, l => l.LabelId, label => label.Id, (l, label) => label.Name)
                .OrderBy(name => name)
                .ToListAsync(ct),
            e.MergedInto,
            e.LegalName,
            e.CreditCodeUnknown,
            sisters.ConvertAll(other => new StableRelatedSource(other.Id, other.Name, other.PermitNo, divisions.NameOf(other.Division))),
            on is null ? await new PaperLacks(db, kinds).ListMissing(e, ct) : [],
            [.. (await db.ListEarlierStates(e, ct)).Select(before => before.Name).Except([e.Name])]
        );
        return db.Caller.May(Permission.ReadSources) ? view : ToReporterView(view, Conditions.FromState(e.State, e.Kind, kinds.Now));
    }

    // Reduces the view, for a user who may only report on sources, to what is public on the enterprise's gate and on the signs of its outlets.
    private static StableSource ToReporterView(StableSource view, SourceCondition registeredCondition) =>
        view with
        {
            LegalRepresentative = "",
            ContactName = "",
            ContactPhone = "",
            Note = "",
            Condition = registeredCondition.Word,
            ConditionTone = registeredCondition.Tone,
            Tags = [],
            Outlets = [.. view.Outlets.Select(outlet => outlet with { Note = "", Traits = [], Factors = [], Standards = [], Limits = [], InForce = [] })],
            Monitors = [],
            Lists = [],
            Labels = [],
            Sisters = [],
            Lacks = [],
        };

    // Personal data are masked inside the office too; the viewer gives a reason, which the audit log records.
    private static async Task<Outcome<Contact>> UnmaskContact(string id, Asking request, RegistryDb db, CancellationToken ct)
    {
        if (await db.Enterprises.AsNoTracking().SingleOrDefaultAsync(e => e.Id == id, ct) is not { } e)
            return Refusal.NotFound;
        if (string.IsNullOrWhiteSpace(request.Reason))
            return Refusal.OfField("reason-missing", "reason", "请填写查看联系方式的事由。");
        await db.Commit(new AuditRecord("source.contact", "source", id, "查看联系方式") { Reason = request.Reason.Trim() }, ct);
        return new Contact(e.ContactName, e.ContactPhone);
    }
}
