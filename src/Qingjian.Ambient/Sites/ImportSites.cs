using Qingjian.Ambient.Contract;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Ambient.Sites;

/// <summary>Imports a list of sites. A row for a registered site updates it; a blank cell keeps the existing value.</summary>
internal sealed class ImportSites(AmbientDb db, IDivisions divisions, FirstPurpose purposes, LiveSignals live) : IImportKind
{
    private const string Code = "点位编码",
        Title = "名称",
        Kind = "要素",
        Level = "事权",
        Division = "所在区县",
        Longitude = "经度",
        Latitude = "纬度",
        Department = "监测部门",
        Keeper = "责任单位",
        Method = "监测方法",
        Zone = "功能区或用地类型",
        Lake = "湖库",
        Purpose = "评价用途",
        Since = "用途起始日期";

    private static readonly Dictionary<string, string> Titles = new()
    {
        ["code"] = Code,
        ["name"] = Title,
        ["division"] = Division,
        ["longitude"] = Longitude,
        ["department"] = Department,
        ["keeper"] = Keeper,
        ["method"] = Method,
        ["zone"] = Zone,
        ["purpose"] = Purpose,
        ["from"] = Since,
    };

    private static readonly (string, SiteKind)[] Kinds = [.. Enum.GetValues<SiteKind>().Select(each => (each.InChinese(), each))];
    private static readonly (string, SiteLevel)[] Levels = [.. Enum.GetValues<SiteLevel>().Select(each => (each.InChinese(), each))];
    private static readonly (string, SiteZone?)[] Zones = [.. Enum.GetValues<SiteZone>().Select(each => (each.InChinese(), (SiteZone?)each))];
    private static readonly (string, SitePurpose?)[] Purposes = [.. Enum.GetValues<SitePurpose>().Select(each => (each.InChinese(), (SitePurpose?)each))];

    public string Key => "sites";
    public string Name => "监测点位";
    public string Group => "环境质量";
    public Permission Duty => Permission.ManageMonitors;
    public int Order => 90;
    public ModuleDb Db => db;

    public Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct) =>
        Task.FromResult<IReadOnlyList<TemplateColumn>>([
            new(Code, "全省唯一；已登记的编码按文件更改。", Required: true, Example: "A01", Width: 14)
            {
                Also = ["站点编码", "断面编码", "点位编号", "站点编号", "编码"],
            },
            new(Title, "站点、断面、监测井或地块的名称。", Required: true, Width: 24) { Also = ["点位名称", "站点名称", "断面名称"] },
            new(Kind, "监测要素。", Required: true, Choices: Cells.Words(Kinds), Width: 12) { Also = ["监测要素", "点位类型", "站点类型"] },
            new(Level, "负责的层级。", Required: true, Choices: Cells.Words(Levels), Width: 10) { Also = ["控制级别", "点位级别", "断面属性", "级别"] },
            new(Division, "县（市、区）的名称或6位代码。", Required: true, Width: 14) { Also = ["区县", "县区", "所属区县", "行政区"] },
            new(Longitude, "十进制度或度分秒，CGCS2000。", Required: true, Example: "109.9334", Width: 14) { Also = ["东经"] },
            new(Latitude, "十进制度或度分秒，CGCS2000。", Required: true, Example: "33.9392", Width: 14) { Also = ["北纬"] },
            new(Department, "不填默认为生态环境。", Example: "水利", Width: 12) { Also = ["部门", "所属部门"] },
            new(Keeper, "对数据负责的单位。", Width: 28) { Also = ["监测单位", "运维单位"] },
            new(Method, "仪器原理或方法标准。", Width: 30) { Also = ["分析方法", "方法"] },
            new(Zone, "声环境和土壤点位填写，据此选用限值。", Choices: Cells.Words(Zones), Width: 18)
            {
                Also = ["功能区类别", "声功能区", "用地类型", "土地利用类型"],
            },
            new(Lake, "地表水点位在湖泊、水库的填是。", Choices: Cells.YesNo, Width: 8) { Also = ["是否湖库"] },
            new(Purpose, "空气站和地表水断面计入哪一级的评价；新点位不填时，按名称和监测方法推定。", Choices: Cells.Words(Purposes), Width: 18)
            {
                Also = ["点位用途", "点位功能", "点位性质"],
            },
            new(Since, "评价用途的起始日期；不填表示始终适用。", Width: 16),
        ]);

    public async Task<CheckRow> Begin(IReadOnlyList<TemplateColumn> columns, bool changes, CancellationToken ct)
    {
        var siteByCode = await db.Sites.IgnoreQueryFilters().AsNoTracking().ToDictionaryAsync(site => site.Code, ct);
        await purposes.Load(ct);
        var placeByCode = new Dictionary<string, string>();
        return row => ValueTask.FromResult(Check(row));

        CheckedRow Check(ImportRow row)
        {
            var cells = new Cells(columns, row);
            var code = UserInput.ToHalfWidth(cells.Text(Code)).ToUpperInvariant();
            var existing = siteByCode.GetValueOrDefault(code);
            if (code.Length > 0 && !placeByCode.TryAdd(code, row.DescribePlace()))
                cells.AddFault(Code, $"与{placeByCode[code]}的编码重复。");
            if (existing?.Division.StartsWith(db.Caller.Division, StringComparison.Ordinal) == false)
            {
                cells.AddFault(Code, "该编码已由其他地区登记，请更换编码。");
                existing = null;
            }
            var request = ReadRequest(cells, code, existing);
            cells.ReportStored(Code, code);
            cells.ReportDivision(Division, divisions, request.Division);
            if (existing is null)
                cells.ReportFilled(Department, Site.OwnDepartment);
            cells.PlaceOnMap(request.Name, request.Longitude, request.Latitude);
            if (cells.IsGood && request.Validate(divisions, db.Caller.Division) is { } fault)
                cells.AddFault(fault);
            else if (cells.IsGood && divisions.IsOutside(request.Division, request.Longitude, request.Latitude))
                cells.Note(Longitude, "位置不在所填的区县内，请核对。");
            if (existing is null)
                return CheckNewSite(cells, request);
            if ((request.Kind, request.Division) != (existing.Kind, existing.Division))
                cells.AddFault(Code, "已登记点位的要素和所在区县不能更改；请停用后另用新编码登记。");
            List<CellChange> differences =
            [
                .. FormatCells(existing)
                    .Zip(FormatCells(request.ToSite()))
                    .Select((pair, at) => new CellChange(at, pair.First, pair.Second))
                    .Where(cell => cell.From != cell.To),
            ];
            var entry = ReadPurposeChange(cells, existing, request, siteByCode.Values.Select(site => site.Division));
            if (entry is not null)
                differences.Add(
                    new(
                        FormatCells(existing).Length,
                        existing.ToPurposeHistory().PurposeOn(entry.From ?? db.Today)?.InChinese() ?? "",
                        entry.Purpose.InChinese()
                    )
                );
            if (differences.Count > 0 && existing.CheckMayManage(db.Caller) is { } levelRefusal)
                cells.AddFault(Code, levelRefusal.Message);
            else if (existing.CheckMayHandOver(db.Caller, request.ToSite().Department, siteByCode.Values.Select(site => site.Division)) is { } handoverRefusal)
                cells.AddFault(Department, handoverRefusal.Message);
            else if (!changes && differences.Count > 0)
                cells.AddFault(Code, "该点位已经登记，内容不同；如需按文件更改，请勾选“更改已登记的内容”。");
            return cells.ToCheckedRow(Titles, () => UpdateSite(existing.Id, request, entry, ct)) with { Changes = differences };
        }
    }

    public Task OnCompleted(CancellationToken ct)
    {
        live.Raise(Site.Topic);
        return Task.CompletedTask;
    }

    private CheckedRow CheckNewSite(Cells cells, RegisterSite.Request request)
    {
        var site = request.ToSite();
        if (cells.IsGood && purposes.AssignPurpose(site, request.Purpose, request.PurposeFrom) is { } refusal)
            cells.AddFault(refusal);
        if (cells.IsGood && site.ToPurposeHistory().Presumed is { } presumed)
            cells.ReportFilled(Purpose, presumed.InChinese(), "未填写，按名称和监测方法推定。");
        return cells.ToCheckedRow(Titles, () => Task.FromResult<AuditRecord?>(Add(site)));
    }

    // Returns null if the row does not change the purpose.
    private PurposeEntry? ReadPurposeChange(Cells cells, Site existing, RegisterSite.Request request, IEnumerable<string> areas)
    {
        if (request.Purpose is not { } purpose)
            return null;
        var (day, history) = (request.PurposeFrom ?? db.Today, existing.ToPurposeHistory());
        if (history.PurposeOn(day) == purpose)
        {
            if (request.PurposeFrom is not null && request.PurposeFrom != history.EntryOn(day)?.From)
                cells.Note(Since, "该日已经是该用途，不改动；如需推迟起始日期，请在点位的页面上更正。");
            return null;
        }
        if (
            (
                existing.CheckMayRepurpose(db.Caller, areas)
                ?? existing.ValidatePurpose(db.Caller, purpose, request.PurposeFrom)
                ?? existing.CheckStartDay(request.PurposeFrom, db.Today)
            ) is
            { } refusal
        )
            cells.AddFault(refusal);
        return new(purpose, request.PurposeFrom, "按导入的表格", db.Caller.Name, db.Now);
    }

    private RegisterSite.Request ReadRequest(Cells cells, string code, Site? existing)
    {
        string[] needed = [Kind, Level, Longitude, Latitude];
        foreach (var title in needed.Where(title => cells.Text(title).Length == 0))
            cells.AddFault(title, $"请填写{title}。");
        return new(
            code,
            cells.Text(Title),
            cells.Choice(Kind, [.. Kinds, ("噪声", SiteKind.Noise)], default),
            cells.Choice(Level, [.. Levels, ("区控", SiteLevel.County)], default),
            cells.ReadDivision(Division, divisions, db.Caller.Division),
            cells.Degrees(Longitude) ?? 0,
            cells.Degrees(Latitude) ?? 0,
            cells.Optional(Department) ?? existing?.Department ?? Site.OwnDepartment,
            cells.Optional(Lake) is null ? existing?.Lake == true : cells.Flag(Lake),
            cells.Optional(Keeper) ?? existing?.Keeper ?? "",
            cells.Optional(Method) ?? existing?.Method ?? "",
            cells.Choice(Zone, [.. Zones, ("旱地", SiteZone.Field), ("水浇地", SiteZone.Field)], existing?.Zone),
            cells.Choice(Purpose, [.. Purposes, ("城市评价点", SitePurpose.City), ("区县评价点", SitePurpose.County), ("微站", SitePurpose.Micro)], null),
            cells.Day(Since)
        );
    }

    // In the order of the columns.
    private static string[] FormatCells(Site site) =>
        [
            site.Code,
            site.Name,
            site.Kind.InChinese(),
            site.Level.InChinese(),
            site.Division,
            site.Longitude.ToString("0.######", CultureInfo.InvariantCulture),
            site.Latitude.ToString("0.######", CultureInfo.InvariantCulture),
            site.Department,
            site.Keeper,
            site.Method,
            site.Zone?.InChinese() ?? "",
            site.Lake ? "是" : "否",
        ];

    private AuditRecord Add(Site site)
    {
        db.Sites.Add(site);
        return new("site.import", "site", site.Id, $"导入登记点位{site.Name}");
    }

    private async Task<AuditRecord?> UpdateSite(string id, RegisterSite.Request request, PurposeEntry? entry, CancellationToken ct)
    {
        var site = request.ApplyTo(await db.Sites.SingleAsync(each => each.Id == id, ct));
        if (entry is not null)
            site.Purposes = [.. site.Purposes, entry];
        return new("site.change", "site", id, $"导入修改点位{site.Name}");
    }
}
