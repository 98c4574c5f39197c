using Qingjian.Registry.Contract;
using Qingjian.Registry.Law;
using Qingjian.Registry.Places;
using Qingjian.Registry.Sources;

namespace Qingjian.Registry.Pages;

/// <summary>企业档案: the enterprise with its outlets, monitors and monitoring obligations.</summary>
internal static class ShowSource
{
    [StableSchema("Source")]
    internal sealed record View(
        string Id,
        string Name,
        string? CreditCode,
        string? PermitNo,
        string Division,
        string DivisionName,
        string Industry,
        string IndustryName,
        string Address,
        string LegalRepresentative,
        string ContactName,
        string ContactPhone,
        double? Longitude,
        double? Latitude,
        Datum Datum,
        IReadOnlyList<string> Tags,
        EnterpriseState State,
        string Note,
        long Version,
        string Condition,
        [property: ToneWord, PagesOnly] string ConditionTone,
        IReadOnlyList<OutletView> Outlets,
        IReadOnlyList<MonitorView> Monitors,
        string Kind,
        string KindName,
        DateOnly KnownFrom,
        IReadOnlyList<OnList> Lists,
        IReadOnlyList<string> Labels,
        string? MergedInto,
        string LegalName,
        bool CreditCodeUnknown,
        IReadOnlyList<Sister> Sisters,
        [property: PagesOnly] IReadOnlyList<string> Lacks,
        IReadOnlyList<string> FormerNames
    );

    /// <summary>Another plant of the same company, within the caller's area.</summary>
    [StableSchema("RelatedSource")]
    internal sealed record Sister(string Id, string Name, string? PermitNo, string DivisionName);

    /// <param name="Id">Id of the source's entry on the list.</param>
    /// <param name="ExemptsFromVisit">Whether the source is exempt from visits unless there is a clue.</param>
    [StableSchema("SourceListing")]
    internal sealed record OnList(string Id, string Name, DateOnly? Until, bool ExemptsFromVisit);

    [StableSchema("Outlet")]
    internal sealed record OutletView(
        string Id,
        string Code,
        string Name,
        Medium Medium,
        decimal? ReferenceOxygen,
        DateOnly? BuiltOn,
        IReadOnlyList<string> Traits,
        double? Longitude,
        double? Latitude,
        Datum Datum,
        bool Closed,
        string Note,
        long Version,
        IReadOnlyList<FactorView> Factors,
        IReadOnlyList<StandardView> Standards,
        IReadOnlyList<LimitView> Limits,
        [property: PagesOnly] IReadOnlyList<ShownLimit> InForce
    );

    [StableSchema("OutletFactor")]
    internal sealed record FactorView(string Code, string Name, string Unit, int Decimals, decimal? YearlyTonnes);

    [StableSchema("OutletStandard")]
    internal sealed record StandardView(string StandardNo, string Category, UnitAge Units, DateOnly From, DateOnly? Until);

    /// <summary>A limit that holds for this outlet alone, such as one of its permit.</summary>
    [StableSchema("OutletLimit")]
    internal sealed record LimitView(
        string Code,
        LimitPeriod Period,
        decimal? Lower,
        decimal? Upper,
        string Unit,
        LimitBasis Basis,
        string Reference,
        DateOnly From,
        DateOnly? Until
    );

    [StableSchema("Logger")]
    internal sealed record MonitorView(
        string Id,
        string Mn,
        string Name,
        ProtocolEdition Edition,
        Medium Medium,
        string SystemType,
        CrcMode CrcMode,
        bool AcceptWrongLength,
        bool AcceptWrongPassword,
        int RtdInterval,
        int MinInterval,
        bool DataTimeIsPeriodEnd,
        bool HasKey,
        MonitorState State,
        string? SuccessorId,
        string Maker,
        string Model,
        long Version,
        IReadOnlyList<BindingView> Bindings
    );

    [StableSchema("LoggerBinding")]
    internal sealed record BindingView(
        string Id,
        string OutletId,
        string OutletCode,
        string OutletName,
        IReadOnlyList<string> Codes,
        bool Record,
        DateOnly From,
        DateOnly? Until
    );

    internal sealed record Contact(string Name, string Phone);

    internal sealed record Asking(string Reason);

    public static void Map(RouteGroupBuilder sources)
    {
        sources.MapGet("/{id}", Handle).Requires(Permission.FindSources).WithSummary("企业档案");
        sources.MapPost("/{id}/contact", UnmaskContact).Requires(Permission.ReadSources).WithSummary("查看企业的完整联系方式");
    }

    /// <param name="id">Source.</param>
    /// <param name="on">A past Beijing day: the file as it was stored when that day ended, with the limits that applied on that day.</param>
    internal static async Task<Outcome<View>> Handle(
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
            return Refusal.OfField("source-future", "on", $"{day:yyyy年M月d日}还没有到，请选择今天以前的日期。");
        if (await SourceRows.Read(db, id, on is null ? null : BeijingTime.EndOf(day), ct) is not { } file)
            return Refusal.OfField("source-not-yet", "on", $"{day:yyyy年M月d日}还没有登记，请选择晚一些的日期。");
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

        var view = new View(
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
                .. outlets.Select(o => new OutletView(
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
                    [.. file.Factors[o.Id].Select(f => new FactorView(f.Code, rules.FindFactor(f.Code)?.Name ?? f.Code, f.Unit, f.Decimals, f.YearlyTonnes))],
                    [.. file.Standards[o.Id].OrderByDescending(s => s.From).Select(s => new StandardView(s.StandardNo, s.Category, s.Units, s.From, s.Until))],
                    [
                        .. file.Limits[o.Id]
                            .OrderBy(l => l.Code, StringComparer.Ordinal)
                            .ThenByDescending(l => l.From)
                            .Select(l => new LimitView(l.Code, l.Period, l.Lower, l.Upper, l.Unit, l.Basis, l.Reference, l.From, l.Until)),
                    ],
                    rules.LimitsOf(file.DutiesOf(o, day))
                )),
            ],
            [
                .. monitors.Select(m => new MonitorView(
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
                            .Select(b => new BindingView(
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
                .Select(l => new OnList(l.Id, l.ListName, l.Until, exemptingLists.Contains(l.List)))
                .ToListAsync(ct),
            await db
                .Labelled.Where(l => db.Caller.EnterpriseId == null && l.EnterpriseId == id && l.From <= day && (l.Until == null || l.Until > day))
                .Join(db.Labels, l => l.LabelId, label => label.Id, (l, label) => label.Name)
                .OrderBy(name => name)
                .ToListAsync(ct),
            e.MergedInto,
            e.LegalName,
            e.CreditCodeUnknown,
            sisters.ConvertAll(other => new Sister(other.Id, other.Name, other.PermitNo, divisions.NameOf(other.Division))),
            on is null ? await new PaperLacks(db, kinds).ListMissing(e, ct) : [],
            [.. (await db.ListEarlierStates(e, ct)).Select(before => before.Name).Except([e.Name])]
        );
        return db.Caller.May(Permission.ReadSources) ? view : ToReporterView(view, Conditions.FromState(e.State, e.Kind, kinds.Now));
    }

    // Reduces the view, for a user who may only report on sources, to what is public on the enterprise's gate and on the signs of its outlets.
    private static View ToReporterView(View view, SourceCondition registeredCondition) =>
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
