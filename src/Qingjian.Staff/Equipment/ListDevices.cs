using static Qingjian.Staff.Equipment.EquipmentState;

namespace Qingjian.Staff.Equipment;

/// <summary>Finds devices: for the list, its export, their labels, and one by what a scanner typed.</summary>
internal static partial class ListDevices
{
    /// <param name="Ids">Comma-separated ids of devices.</param>
    internal sealed record Filter(string? OrganisationId = null, string? Kind = null, string? ModelId = null, string? Ids = null);

    internal sealed record Row(
        string Id,
        string Division,
        string Number,
        string KindName,
        string ModelName,
        string OrganisationName,
        string Location,
        EquipmentState State,
        string? BorrowerName,
        DateTimeOffset? DueAt,
        CalibrationStanding Calibration,
        DateOnly? CalibratedUntil,
        DateOnly? BoughtOn,
        [property: InFen] Money? PriceFen,
        [property: InFen] Money? RepairFen,
        int Scans,
        long Version
    );

    internal sealed record Label(string Number, string KindName, string ModelName, string OrganisationName, string Address);

    private static readonly ListDefinition<Device, Row> Definition = new(
        "装备台账",
        Permission.ReadPeople,
        ("equipment.export", DeviceStateMachine.Table.Type, "list"),
        QueryWithTabs
    )
    {
        SearchNumbers = [d => d.Number, d => d.Serial],
        SearchTexts = [d => d.KindName, d => d.ModelName, d => d.Location, d => d.BorrowerName],
        DivisionOf = d => d.Division,
        ToRows = BuildRows,
        Topic = "equipment",
        Sort = "number",
        OnlyDeclaredSortKeys = true,
        SortKeys =
        {
            ["number"] = d => d.Number,
            ["kindName"] = d => d.KindCode,
            ["organisationName"] = d => d.OrganisationName,
            ["calibratedUntil"] = d => d.CalibratedUntil,
            ["dueAt"] = d => d.DueAt,
            ["boughtOn"] = d => d.BoughtOn,
            ["priceFen"] = d => d.Price,
        },
        ["number"] = new("装备编号", 20),
        ["kindName"] = new("种类", 27),
        ["modelName"] = new("型号", 17),
        ["organisationName"] = new("所属单位"),
        ["state"] = new("状态"),
        ["calibration"] = new("检定") { FormatAs = CellKind.State },
        ["calibratedUntil"] = new("检定有效期至"),
        ["borrowerName"] = new("借用人", 12),
        ["dueAt"] = new("应还") { IsRunning = row => row.State == Lent, EmptyText = "无" },
        ["location"] = new("存放位置") { EmptyText = "未填" },
        ["boughtOn"] = new("购置日期") { EmptyText = "未知" },
        ["priceFen"] = new("单价（元）", row => row.PriceFen) { FormatAs = CellKind.Money, EmptyText = "未知" },
        ["repairFen"] = new("维修费（元）", row => row.RepairFen) { FormatAs = CellKind.Money, EmptyText = "无记录" },
        ["scans"] = new("扫码次数"),
    };

    public static void Map(RouteGroupBuilder equipment)
    {
        Definition.Map<Filter>(equipment);
        equipment.MapGet("/labels", ListLabels).Requires(Permission.KeepEquipment).WithSummary("列出待打印的装备标签");
        equipment.MapGet("/scanned", FindScanned).Requires(Permission.KeepEquipment).WithSummary("按扫到的码查找装备");
    }

    private static TabbedQuery<Device> QueryWithTabs(ListQuery query, Filter filter, StaffDb db) => new(QueryDevices(db, query, filter), BuildTabs(db.Now));

    private static async Task<List<Row>> BuildRows(List<Device> devices, StaffDb db, CancellationToken ct)
    {
        var ids = devices.ConvertAll(d => d.Id);
        var scans = await db.Set<LabelScan>()
            .Where(s => EF.Parameter(ids).Contains(s.DeviceId))
            .GroupBy(s => s.DeviceId)
            .Select(g => new { g.Key, Count = g.Count() })
            .ToDictionaryAsync(g => g.Key, g => g.Count, ct);
        return devices.ConvertAll(d => ToRow(d, scans.GetValueOrDefault(d.Id), db.Now));
    }

    private static async Task<Ok<Page<Label>>> ListLabels(
        [AsParameters] ListQuery query,
        [AsParameters] Filter filter,
        StaffDb db,
        PublicSite site,
        CancellationToken ct
    )
    {
        var page = await Definition
            .ApplyFilters(QueryDevices(db, query, filter), query)
            .Where(d => d.State != Scrapped)
            .WhereInTab(BuildTabs(db.Now), query.State)
            .ToPage(query, Definition.SortKeys, ct);
        return TypedResults.Ok(page.ConvertRows(d => new Label(d.Number, d.KindName, d.ModelName, d.OrganisationName, OpenArchive.BuildLabelContent(d, site))));
    }

    private static async Task<Outcome<Row>> FindScanned(string? text, StaffDb db, CancellationToken ct)
    {
        var typed = DeviceNumber.Normalise(text);
        var (code, number) = (Code().Match(typed).Value.ToLowerInvariant(), typed.Split(':') is ["QJ", "E", var labelNumber, ..] ? labelNumber : typed);
        return await db.Set<Device>().AsNoTracking().FirstOrDefaultAsync(d => d.LabelCode == code || d.Number == number, ct) is { } device
            ? ToRow(device, await db.Set<LabelScan>().CountAsync(s => s.DeviceId == device.Id, ct), db.Now)
            : Refusal.Of("equipment-unknown", "管辖范围内没有该装备。请重新扫码，或输入标签上的编号。");
    }

    private static IQueryable<Device> QueryDevices(StaffDb db, ListQuery query, Filter filter)
    {
        var devices = db.Set<Device>()
            .AsNoTracking()
            .Between(query, d => d.BoughtOn)
            .WhereEquals(d => d.OrganisationId, filter.OrganisationId)
            .WhereEquals(d => d.KindCode, filter.Kind)
            .WhereEquals(d => d.ModelId, filter.ModelId);
        List<string> ids = [.. (filter.Ids ?? "").Split(',', StringSplitOptions.RemoveEmptyEntries)];
        return ids.Count > 0 ? devices.Where(d => ids.Contains(d.Id)) : devices;
    }

    private static Tabs<Device, EquipmentState> BuildTabs(DateTimeOffset now)
    {
        var today = BeijingTime.DayOf(now);
        var soon = today.AddDays(DeviceStateMachine.WarningDays);
        return new(d => d.State)
        {
            ["serviceable"] = Device.Serviceable,
            ["overdue"] = d => d.DueAt < now,
            ["lapsing"] = d => d.State != Lost && d.State != Scrapped && d.CalibratedUntil >= today && d.CalibratedUntil <= soon,
            ["lapsed"] = d => d.State != Lost && d.State != Scrapped && d.NeedsCalibration && (d.CalibratedUntil == null || d.CalibratedUntil < today),
        };
    }

    private static Row ToRow(Device d, int scans, DateTimeOffset now) =>
        new(
            d.Id,
            d.Division,
            d.Number,
            d.KindName,
            d.ModelName,
            d.OrganisationName,
            d.Location,
            d.State,
            d.BorrowerName,
            d.DueAt,
            d.CalibrationOn(BeijingTime.DayOf(now)),
            d.CalibratedUntil,
            d.BoughtOn,
            d.Price,
            d.SumRepairCosts(),
            scans,
            d.Version
        );

    // Matches only the label code, because an input method may have changed the other characters of the scanned address.
    [GeneratedRegex("[0-9A-F]{32}", RegexOptions.RightToLeft)]
    private static partial Regex Code();
}
