using Qingjian.Registry.Law;
using Qingjian.Registry.Places;

namespace Qingjian.Registry.Entries;

/// <summary>档案条目 over all sources: all boilers, all permits that run out.</summary>
internal static class ListEntries
{
    /// <param name="Summary">Its answers in one line; of a camera that does not answer, since when.</param>
    internal sealed record Row(
        string Id,
        string EnterpriseId,
        string EnterpriseName,
        string Division,
        string DivisionName,
        string Kind,
        string KindName,
        string Name,
        string Summary,
        IReadOnlyDictionary<string, string> Answers,
        string Origin,
        DateOnly? From,
        DateOnly? Until,
        DateOnly? RenewBy
    );

    /// <param name="Kind">Code of the kind of entry.</param>
    /// <param name="EnterpriseId">One source.</param>
    internal sealed record Filter(string? Kind = null, string? EnterpriseId = null);

    private static readonly DateOnly Never = new(9999, 12, 31);

    private static readonly SortKeyMap<Entry> Orders = new("renewBy")
    {
        ["renewBy"] = e => e.RenewBy ?? Never,
        ["name"] = e => e.Name,
        ["divisionName"] = e => e.Division,
        ["kindName"] = e => e.Kind,
        ["from"] = e => e.From,
        ["until"] = e => e.Until,
    };

    private static readonly SheetColumns<Row> Columns = new()
    {
        ["enterpriseName"] = new("企业", r => r.EnterpriseName, 34),
        ["divisionName"] = new("区划", r => r.DivisionName, 18),
        ["kindName"] = new("种类", r => r.KindName, 16),
        ["name"] = new("名称或编号", r => r.Name, 26),
        ["summary"] = new("内容", r => r.Summary, 50),
        ["origin"] = new("来源", r => r.Origin, 14),
        ["from"] = new("起始日期", r => r.From, 12),
        ["until"] = new("截止日期", r => r.Until, 12),
        ["renewBy"] = new("最迟续期", r => r.RenewBy, 12),
    };

    public static void Map(RouteGroupBuilder entries)
    {
        entries.MapGet("/", Handle).Requires(Permission.ReadSources).WithSummary("列出企业档案条目");
        entries.MapGet("/export", Export).Requires(Permission.ReadSources);
    }

    private static async Task<Ok<Page<Row>>> Handle(
        [AsParameters] ListQuery query,
        [AsParameters] Filter filter,
        RegistryDb db,
        EntryLaw law,
        Divisions divisions,
        Renewals renewals,
        CancellationToken ct
    )
    {
        var page = await ApplyFilters(query, filter, db).ToPage(query, Orders, TabsOf(db, renewals), ct);
        return TypedResults.Ok(page.ConvertRows(await ToRows(page.Items, db, law, divisions, ct)));
    }

    private static async Task<FileStreamHttpResult> Export(
        [AsParameters] ListQuery query,
        [AsParameters] Filter filter,
        [AsParameters] SheetRequest sheet,
        RegistryDb db,
        EntryLaw law,
        Divisions divisions,
        Renewals renewals,
        CancellationToken ct
    )
    {
        var rows = await ApplyFilters(query, filter, db).ToAllInBatches(query, Orders, TabsOf(db, renewals), some => ToRows(some, db, law, divisions, ct), ct);
        var kind = law.Now.Find(filter.Kind ?? "");
        var columns = Columns;
        // In an export of one kind each answer has its own column, so that the list can be edited and imported again.
        if (kind is not null)
        {
            columns = new() { ["enterpriseName"] = Columns["enterpriseName"], ["divisionName"] = Columns["divisionName"] };
            foreach (var field in kind.Fields)
                columns[field.Code] = new(
                    field.Unit is null ? field.Name : $"{field.Name}（{field.Unit}）",
                    r => r.Answers.GetValueOrDefault(field.Code),
                    field.Type == EntryFieldType.Long ? 40 : 18
                );
            foreach (var key in new[] { "origin", "from", "until", "renewBy" })
                columns[key] = Columns[key];
        }
        var title = kind?.Name ?? "档案条目";
        return await sheet.Answer(title, query, columns, rows, new AuditRecord("entry.export", "list", "entries", $"导出{title}{rows.Count}条"), ct);
    }

    // Entries that must be renewed soon have their own tab, and so do those whose deadline has passed.
    private static Tabs<Entry> TabsOf(RegistryDb db, Renewals renewals) =>
        new()
        {
            ["all"] = e => true,
            ["renew"] = renewals.IsDueSoon(),
            ["silent"] = e => db.CameraStates.Where(camera => camera.Fault != "").Select(camera => camera.Id).Contains(e.Id),
            ["late"] = renewals.IsOverdue(),
        };

    private static IQueryable<Entry> ApplyFilters(ListQuery query, Filter filter, RegistryDb db)
    {
        var rows = db
            .Entries.AsNoTracking()
            .InDivision(query.Division)
            .WhereEquals(e => e.Kind, filter.Kind)
            .WhereEquals(e => e.EnterpriseId, filter.EnterpriseId)
            .Between(query, e => e.RenewBy);
        if (query.Text is not { } text)
            return rows;
        var pattern = Listing.Contains(text.ToLowerInvariant());
        var owners = db.Enterprises.BySearchIndex(text).Where(owner => EF.Functions.Like(owner.SearchText, pattern, "\\")).Select(owner => owner.Id);
        if (pattern.Equals(pattern.ToUpperInvariant(), StringComparison.Ordinal))
            return rows.Where(e => EF.Functions.Like(e.Name, pattern, "\\") || owners.Contains(e.EnterpriseId!));
#pragma warning disable CA1304, CA1311 // The database does it, and knows no cultures.
        return rows.Where(e => EF.Functions.Like(e.Name.ToLower(), pattern, "\\") || owners.Contains(e.EnterpriseId!));
#pragma warning restore CA1304, CA1311
    }

    private static async Task<List<Row>> ToRows(IReadOnlyList<Entry> entries, RegistryDb db, EntryLaw law, Divisions divisions, CancellationToken ct)
    {
        var ids = entries.Select(e => e.EnterpriseId!).Distinct().ToList();
        var names = await db.Enterprises.Where(e => ids.Contains(e.Id)).ToDictionaryAsync(e => e.Id, e => e.Name, ct);
        var table = law.Now;
        var silentCameras = entries.All(e => e.Kind != "camera")
            ? []
            : await db.CameraStates.Where(camera => camera.Fault != "").ToDictionaryAsync(c => c.Id, ct);
        return
        [
            .. entries.Select(e =>
            {
                var kind = table.Find(e.Kind);
                var answers = kind is null ? e.Answers : ReadEntries.MaskPhones(e.Answers, kind);
                return new Row(
                    e.Id,
                    e.EnterpriseId!,
                    names[e.EnterpriseId!],
                    e.Division,
                    divisions.NameOf(e.Division),
                    e.Kind,
                    kind?.Name ?? e.Kind,
                    e.Name,
                    (
                        silentCameras.TryGetValue(e.Id, out var camera)
                            ? $"自{BeijingTime.ClockOf(camera.Since):yyyy年M月d日HH:mm}起{camera.DescribeFault()}。"
                            : ""
                    ) + kind?.FormatAnswers(answers),
                    answers,
                    table.OriginName(e.Origin),
                    e.From,
                    e.Until,
                    e.RenewBy
                );
            }),
        ];
    }
}
