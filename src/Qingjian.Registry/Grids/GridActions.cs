using Qingjian.Registry.Contract;
using Qingjian.Registry.Places;
using Qingjian.Registry.Sources;

namespace Qingjian.Registry.Grids;

/// <summary>网格: maintains the grids, and shows which were not patrolled in time.</summary>
internal static class GridActions
{
    /// <param name="Walks">Rounds in the last <see cref="RecentDays"/> days.</param>
    /// <param name="Problems">Problems found in them.</param>
    /// <param name="Minutes">Time spent on them.</param>
    /// <param name="Coverage">Per cent of the last <see cref="RecentDays"/> days on which the latest round was no older than it may be.</param>
    /// <param name="LastAt">Last round.</param>
    /// <param name="Late">Not walked for longer than it should be.</param>
    /// <param name="UnderWay">The caller's own round that has not ended.</param>
    internal sealed record Row(
        string Id,
        string Name,
        string Division,
        string DivisionName,
        string? ParentId,
        string? Parent,
        string Keeper,
        string Phone,
        string Workers,
        int EveryDays,
        int Walks,
        int Problems,
        DateTimeOffset? LastAt,
        bool Late,
        long Version,
        int Minutes,
        int Coverage,
        string? UnderWay
    );

    internal sealed record Form(
        [FormField("网格名称", MaxLength = 50)] string Name,
        [FormField("区划", Code = "grid-division")] string Division,
        [FormField("网格长", Picker = Picker.Person, MaxLength = 50)] string Keeper,
        [FormField("电话", Optional = true, Phone = true)] string? Phone,
        [FormField("网格员", Picker = Picker.People, Optional = true, MaxLength = 500)] string? Workers,
        [FormField("巡查间隔（天）", Min = 1, Max = 365, Code = "grid-days")] int EveryDays = 7,
        [FormField("上级网格", Optional = true, Example = "不选则按区划归属")] string? ParentId = null,
        long Version = 0
    ) : IRequest;

    public static void Map(RouteGroupBuilder grids)
    {
        Definition.Map(grids);
        GridTree.Map(grids);
        grids.MapPost("/{id}/contact", Unmask).Requires(Permission.ReadOwnReports).WithSummary("查看网格员的完整联系方式");
        grids.MapPost("/", Create).Requires(Permission.EditSources).WithSummary("新建网格");
        grids.MapPut("/{id}", Change).Requires(Permission.EditSources).WithSummary("修改网格");
    }

    /// <summary>The number of days that count as recent.</summary>
    private const int RecentDays = 30;

    private static readonly ListDefinition<Grid, Row> Definition = new(
        "网格巡查",
        Permission.ReadOwnReports,
        ("grid.export", "list", "grids"),
        (RegistryDb db) => db.Grids.AsNoTracking()
    )
    {
        ToRows = Dress,
        Topic = "grids",
        SearchTexts = [g => g.Name, g => g.Keeper, g => g.Workers],
        DivisionOf = g => g.Division,
        Sort = "division",
        OnlyDeclaredSortKeys = true,
        SortKeys = { ["division"] = g => g.Division, ["name"] = g => g.Name },
        ["name"] = new("网格", 24),
        ["divisionName"] = new("区划", 20),
        ["parent"] = new("上级网格", 17),
        ["keeper"] = new("网格长", 14),
        ["workers"] = new("网格员", 23) { EmptyText = "未登记" },
        ["walks"] = new($"近{RecentDays}天巡查（次）"),
        ["coverage"] = new("巡查覆盖率（%）"),
        ["minutes"] = new($"近{RecentDays}天用时（分钟）"),
        ["problems"] = new("发现问题（个）"),
        ["lastAt"] = new("最近巡查") { EmptyText = "没有" },
        ["late"] = new("是否按时", r => r.Late ? new ColouredLabel("逾期", Tone.Bad) : new ColouredLabel("按时", Tone.Good)) { FormatAs = CellKind.State },
    };

    private static async Task<List<Row>> Dress(List<Grid> grids, RegistryDb db, Divisions divisions, IPatrolFindings findings, CancellationToken ct)
    {
        var since = db.Now.AddDays(-RecentDays);
        var ids = grids.ConvertAll(g => g.Id);
        var patrolTotals = await db
            .Patrols.Where(p => ids.Contains(p.GridId))
            .GroupBy(p => p.GridId)
            .Select(g => new
            {
                g.Key,
                Last = g.Max(p => p.At),
                Walks = g.Sum(p => p.At >= since ? 1 : 0),
                Minutes = g.Sum(p => p.At >= since ? p.Minutes : 0),
                Problems = g.Sum(p => p.At >= since ? p.Problems : 0),
            })
            .ToDictionaryAsync(g => g.Key, ct);
        var earliest = since.AddDays(-grids.Select(g => g.EveryDays).DefaultIfEmpty().Max());
        var rounds = (await db.Patrols.Where(p => ids.Contains(p.GridId) && p.At >= earliest).Select(p => new { p.GridId, p.At }).ToListAsync(ct)).ToLookup(
            p => p.GridId,
            p => p.At
        );
        // Two clicks at once may have started two rounds.
        var underWay = (
            await PatrolActions.QueryOwnUnderWay(db).Where(p => ids.Contains(p.GridId)).Select(p => new { p.GridId, p.Id }).ToListAsync(ct)
        ).ToLookup(p => p.GridId, p => p.Id);
        var reported = await findings.CountSince(since, ids, ct);
        var names = await db.Grids.AsNoTracking().ToDictionaryAsync(g => g.Id, g => g.Name, ct);
        return grids.ConvertAll(g =>
        {
            var totals = patrolTotals.GetValueOrDefault(g.Id);
            return new Row(
                g.Id,
                g.Name,
                g.Division,
                divisions.NameOf(g.Division),
                g.ParentId,
                names.GetValueOrDefault(g.ParentId ?? ""),
                g.Keeper,
                PersonalText.MaskPhone(g.Phone),
                g.Workers,
                g.EveryDays,
                totals?.Walks ?? 0,
                (totals?.Problems ?? 0) + reported.GetValueOrDefault(g.Id),
                totals?.Last,
                totals is null || totals.Last < db.Now.AddDays(-g.EveryDays),
                g.Version,
                totals?.Minutes ?? 0,
                Coverage.CalculatePercent([.. rounds[g.Id]], g.EveryDays, RecentDays, db.Now),
                underWay[g.Id].FirstOrDefault()
            );
        });
    }

    [Signals("grids")]
    private static async Task<Outcome<Saved>> Create([Validated] Form form, RegistryDb db, Divisions divisions, CancellationToken ct)
    {
        if (await Validate(form, ownId: null, db, divisions, ct) is { } fault)
            return fault;
        var grid = new Grid
        {
            Id = NewId.Make(),
            Division = form.Division,
            Name = "",
            Keeper = "",
        };
        ApplyForm(form, grid);
        db.Add(grid);
        await db.Commit(new AuditRecord("grid.make", "grid", grid.Id, $"划定网格{grid.Name}"), ct);
        return new Saved(grid.Id, grid.Version, []);
    }

    [Signals("grids")]
    private static async Task<Outcome<Saved>> Change(
        [ById<RegistryDb>(ChecksVersion = true)] Grid grid,
        [Validated] Form form,
        RegistryDb db,
        Divisions divisions,
        CancellationToken ct
    )
    {
        if (await Validate(form, grid.Id, db, divisions, ct) is { } fault)
            return fault;
        ApplyForm(form, grid);
        await db.Commit(new AuditRecord("grid.change", "grid", grid.Id, $"修改网格{grid.Name}"), ct);
        return new Saved(grid.Id, grid.Version, []);
    }

    // Whoever views an unmasked number gives a reason, and the audit log stores it.
    private static async Task<Outcome<Contact>> Unmask([ById<RegistryDb>] Grid grid, [Validated] ContactAsked asked, RegistryDb db, CancellationToken ct)
    {
        await db.Commit(new AuditRecord("grid.contact", "grid", grid.Id, $"查看{grid.Name}网格长的联系方式") { Reason = asked.Reason.Trim() }, ct);
        return new Contact(grid.Keeper, grid.Phone);
    }

    private static void ApplyForm(Form form, Grid grid)
    {
        (grid.Name, grid.Division, grid.Keeper) = (form.Name.Trim(), form.Division, form.Keeper.Trim());
        (grid.Phone, grid.Workers, grid.EveryDays, grid.ParentId) = (
            PersonalText.ResolveMasked(form.Phone, grid.Phone),
            UserInput.Text(form.Workers),
            form.EveryDays,
            form.ParentId
        );
    }

    private static async Task<Refusal?> Validate(Form form, string? ownId, RegistryDb db, Divisions divisions, CancellationToken ct)
    {
        if (divisions.Find(form.Division) is null || !form.Division.StartsWith(db.Caller.Division, StringComparison.Ordinal))
            return Refusal.OfField("grid-division", "division", "请选择管辖范围内的区划。");
        // A parent's division lies above that of its children, so no cycle can arise.
        if (
            form.ParentId is { } parent
            && (
                parent == ownId
                || await db.Grids.AsNoTracking().SingleOrDefaultAsync(g => g.Id == parent, ct) is not { } parentGrid
                || DivisionScope.Prefix(parentGrid.Division).Length >= DivisionScope.Prefix(form.Division).Length
                || !form.Division.StartsWith(DivisionScope.Prefix(parentGrid.Division), StringComparison.Ordinal)
            )
        )
            return Refusal.OfField("grid-parent", "parentId", "上级网格应为包含本网格的市级或县级网格。");
        return await db.Grids.AnyAsync(g => g.Name == form.Name.Trim() && g.Division == form.Division && g.Id != ownId, ct)
            ? Refusal.OfField("grid-double", "name", $"“{form.Name.Trim()}”已经划定。")
            : null;
    }
}
