using Qingjian.Registry.Places;

namespace Qingjian.Registry.Vehicles;

/// <summary>移动源: lists vehicles by the beginning of their plate; without a search text, those that failed their last inspection.</summary>
internal static class ListVehicles
{
    /// <summary>The count stops here: nobody pages further, and counting millions would take seconds.</summary>
    private const int MaxCounted = 1_000;

    /// <param name="Owner">The first character of a person's name; an organisation's full name.</param>
    internal sealed record Row(
        string Id,
        string Division,
        string DivisionName,
        string Kind,
        string Fuel,
        string Stage,
        string Owner,
        DateOnly? RegisteredOn,
        DateOnly? CheckedOn,
        bool? Passed,
        string PlateKind
    );

    internal sealed record CheckRow(string Id, DateOnly On, bool Passed, string Station, string Result);

    public static void Map(RouteGroupBuilder vehicles)
    {
        vehicles.MapGet("/", Handle).Requires(Permission.ReadClues).WithSummary("列出移动源");
        vehicles.MapGet("/export", Export).Requires(Permission.ReadClues);
        vehicles.MapGet("/{plate}/checks", ListChecks).Requires(Permission.ReadClues).WithSummary("移动源的检测记录");
    }

    private static readonly SheetColumns<Row> Columns = new()
    {
        ["id"] = new("号牌", r => r.Id, 14),
        ["plateKind"] = new("号牌种类", r => r.PlateKind, 12),
        ["kind"] = new("类型", r => r.Kind, 16),
        ["fuel"] = new("燃料", r => r.Fuel, 10),
        ["stage"] = new("排放阶段", r => r.Stage, 12),
        ["owner"] = new("所有人", r => r.Owner, 30),
        ["divisionName"] = new("区划", r => r.DivisionName, 20),
        ["registeredOn"] = new("登记日期", r => r.RegisteredOn, 14),
        ["checkedOn"] = new("最近检验", r => r.CheckedOn, 14),
        ["passed"] = new("结论", r => r.Passed is { } passed ? (passed ? "合格" : "不合格") : "未检验", 10),
    };

    private static async Task<Ok<Page<Row>>> Handle([AsParameters] ListQuery query, bool? every, RegistryDb db, Divisions divisions, CancellationToken ct)
    {
        var rows = QueryVehicles(query, db, every == true);
        var (page, size) = (Math.Clamp(query.Page, 1, MaxCounted), Math.Clamp(query.Size, 1, 200));
        var total = await rows.Take(MaxCounted).CountAsync(ct);
        var found = await rows.Skip((page - 1) * size).Take(size).ToListAsync(ct);
        return TypedResults.Ok(new Page<Row>(found.ConvertAll(v => ToRow(v, divisions)), total, page, size));
    }

    private static async Task<FileStreamHttpResult> Export(
        [AsParameters] ListQuery query,
        bool? every,
        [AsParameters] SheetRequest sheet,
        RegistryDb db,
        Divisions divisions,
        CancellationToken ct
    )
    {
        var rows = await QueryVehicles(query, db, every == true).ToAll(ct);
        return await sheet.Answer(
            "移动源清单",
            query.Division is { } division ? divisions.NameOf(division) : null,
            Columns,
            rows.Select(v => ToRow(v, divisions)),
            new AuditRecord("vehicle.export", "list", "vehicles", $"导出移动源清单{rows.Count}条"),
            ct
        );
    }

    internal static IQueryable<Vehicle> QueryVehicles(ListQuery query, RegistryDb db, bool every = false)
    {
        var rows = db.Vehicles.AsNoTracking().InDivision(query.Division).OrderBy(v => v.Plate);
        if (PlateText.Normalise(query.Text ?? "") is not { Length: > 0 } platePrefix)
            return every ? rows : rows.Where(v => v.Passed == false);
        // A range query uses the primary key, whereas a pattern would scan the table.
        var end = platePrefix + '\uffff';
        return rows.Where(v => string.Compare(v.Plate, platePrefix) >= 0 && string.Compare(v.Plate, end) < 0);
    }

    /// <summary>Masks a person's name after its first character (王某某); an organisation's name is shown in full.</summary>
    internal static string MaskOwner(string owner) => owner.Length is > 1 and <= 4 ? owner[0] + new string('某', owner.Length - 1) : owner;

    private static Row ToRow(Vehicle v, Divisions divisions) =>
        new(v.Plate, v.Division, divisions.NameOf(v.Division), v.Kind, v.Fuel, v.Stage, MaskOwner(v.Owner), v.RegisteredOn, v.CheckedOn, v.Passed, v.PlateKind);

    private static async Task<Outcome<List<CheckRow>>> ListChecks(string plate, RegistryDb db, CancellationToken ct) =>
        await db.Vehicles.AnyAsync(v => v.Plate == plate, ct)
            ? await db
                .VehicleChecks.AsNoTracking()
                .Where(c => c.Plate == plate)
                .OrderByDescending(c => c.On)
                .Select(c => new CheckRow(c.Id, c.On, c.Passed, c.Station, c.Result))
                .ToListAsync(ct)
            : Refusal.NotFound;
}
