using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Ambient.Laboratories.Stations;

/// <summary>The annex to a certificate of CMA, one item and method a row.</summary>
internal sealed class ImportAccreditation(AmbientDb db, LiveSignals live) : IImportKind
{
    private const string Station = "监测站",
        Matrix = "类别",
        Item = "项目",
        Method = "方法",
        Limit = "检出限",
        Unit = "单位",
        Holding = "保存期（小时）",
        From = "批准日期",
        Until = "有效期至";

    private static readonly Dictionary<string, string> Titles = new()
    {
        ["name"] = Item,
        ["method"] = Method,
        ["unit"] = Unit,
        ["detectionLimit"] = Limit,
        ["holdingHours"] = Holding,
        ["validUntil"] = Until,
    };

    private static readonly (string, SampleMatrix)[] Matrices = [.. Enum.GetValues<SampleMatrix>().Select(each => (each.InChinese(), each))];

    // Annexes write 水（含大气降水）和废水, 土壤和水系沉积物 or 环境空气和废气, so the first keyword that matches decides the matrix.
    private static readonly (string Sign, SampleMatrix Matrix)[] MatrixKeywords =
    [
        ("噪声", SampleMatrix.Noise),
        ("土壤", SampleMatrix.Soil),
        ("沉积物", SampleMatrix.Soil),
        ("水", SampleMatrix.Water),
        ("气", SampleMatrix.Air),
    ];

    public string Key => "accredited-items";
    public string Name => "资质认定项目";
    public Permission Duty => Permission.ManageMonitors;
    public int Order => 96;
    public ModuleDb Db => db;

    public async Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct) =>
        [
            new(Station, "已登记的监测站；不填默认为本单位。", Choices: [.. (await LoadStations(ct)).Select(each => each.Name)], Width: 30)
            {
                Also = ["机构名称"],
            },
            new(Matrix, "样品的类别。", Required: true, Choices: Cells.Words(Matrices))
            {
                Also = ["检测类别", "检测对象", "样品类别", "类别（产品/项目/参数）"],
            },
            new(Item, "每个项目的每种方法一行。", Required: true, Example: "氨氮")
            {
                Also = ["项目名称", "检测项目", "监测项目", "参数", "项目/参数", "产品/项目/参数", "产品/项目/参数名称"],
            },
            new(Method, "名称和标准号。", Required: true, Example: "纳氏试剂分光光度法 HJ 535-2009", Width: 40)
            {
                Also = ["检测方法", "分析方法", "检测标准", "依据的标准（方法）名称及编号", "依据的标准（方法）名称及编号（含年号）"],
            },
            new(Limit, "可以连同单位填写；没有的无需填写。", Example: "0.025", Width: 12) { Also = ["方法检出限", "最低检出限"] },
            new(Unit, "结果和检出限的单位。", Example: "mg/L", Width: 10) { Also = ["计量单位"] },
            new(Holding, "按方法标准；不填时按通用的保存期判定。", Example: "24", Width: 16),
            new(From, "不详可留空。", Example: "2024-06-18", Width: 14) { Also = ["发证日期"] },
            new(Until, "证书上的最后一天。", Required: true, Example: "2030-06-17", Width: 14) { Also = ["有效期", "证书有效期"] },
        ];

    public async Task<CheckRow> Begin(IReadOnlyList<TemplateColumn> columns, bool changes, CancellationToken ct)
    {
        var (stations, today) = (await LoadStations(ct), db.Today);
        var stored = (await db.Set<AccreditedItem>().AsNoTracking().ToListAsync(ct)).ToDictionary(each => each.Key());
        var placeByKey = new Dictionary<(string, SampleMatrix, string, string), string>();
        return row =>
        {
            var cells = new Cells(columns, row);
            var (station, request) = (FindStation(cells, stations), ReadRequest(cells));
            if (KeepAccreditation.Validate(request, today) is { } fault)
                cells.AddFault(fault);
            var item = station is null ? null : KeepAccreditation.CreateItem(station, request);
            var existing = item is null ? null : stored.GetValueOrDefault(item.Key());
            if (item is not null && existing is not null)
                KeepExistingValues(item, existing);
            if (item is not null && !placeByKey.TryAdd(item.Key(), row.DescribePlace()))
                cells.AddFault(Method, $"{placeByKey[item.Key()]}已经有该项目和方法。");
            else if (existing is not null && !changes)
                cells.AddFault(Method, "该项目和方法已经登记；如换证续期，请选择同时修改已有的数据。");
            return ValueTask.FromResult(
                cells.ToCheckedRow(Titles, StoreRow) with
                {
                    Changes = existing is null ? null : ListChanges(existing, item!, columns),
                }
            );

            async Task<AuditRecord?> StoreRow() =>
                KeepAccreditation.AddOrRenew(db, item!, existing is null ? null : await db.Set<AccreditedItem>().FindAsync([existing.Id], ct));
        };
    }

    public Task OnCompleted(CancellationToken ct)
    {
        live.Raise(Laboratory.Topic);
        return Task.CompletedTask;
    }

    // A blank cell keeps the existing value. The stored detection limit is valid only in the stored unit.
    private static void KeepExistingValues(AccreditedItem item, AccreditedItem existing)
    {
        item.HoldingHours ??= existing.HoldingHours;
        item.ValidFrom ??= existing.ValidFrom <= item.ValidUntil ? existing.ValidFrom : null;
        if (item.Unit.Length == 0)
            item.Unit = existing.Unit;
        if (item.DetectionLimit is null && existing.DetectionLimit is { } limit)
            item.DetectionLimit = item.Unit == existing.Unit ? limit : Concentration.ConvertTo(item.Unit, limit, existing.Unit);
    }

    private static KeepAccreditation.Request ReadRequest(Cells cells)
    {
        var (limit, unit) = ((decimal?)null, cells.Text(Unit));
        if (cells.Optional(Limit) is { } typed)
            if (!UserInput.ReadWithUnit(typed).Try(out var read, out var why))
                cells.AddFault(Limit, why.Message);
            else if (read.Unit.Length == 0 || unit.Length == 0)
                (limit, unit) = (read.Value, unit + read.Unit);
            else if ((limit = Concentration.ConvertTo(unit, read.Value, read.Unit)) is null)
                cells.AddFault(Limit, $"检出限的单位不能换算为{unit}，请核对。");
        if (cells.Optional(Matrix) is null)
            cells.AddFault(Matrix, "请填写类别。");
        var matrix = MatrixKeywords
            .Where(each => UserInput.FindMention(cells.Text(Matrix), each.Sign) >= 0)
            .Select(SampleMatrix? (each) => each.Matrix)
            .FirstOrDefault()
            ?? cells.Choice(Matrix, Matrices, SampleMatrix.Water);
        cells.ReportStored(Matrix, matrix.InChinese());
        if (limit is { } min)
            cells.ReportStored(Limit, $"{min}");
        cells.ReportFilled(Unit, unit, "取自检出限单元格。");
        var from = cells.Day(From);
        return new(matrix, cells.Text(Item), cells.Text(Method), cells.EndOfTerm(Until, from) ?? default, from, unit, limit, cells.ReadInteger(Holding));
    }

    private static List<CellChange> ListChanges(AccreditedItem from, AccreditedItem to, IReadOnlyList<TemplateColumn> columns)
    {
        return
        [
            .. columns.Select((column, at) => new CellChange(at, FormatCell(from, column), FormatCell(to, column))).Where(change => change.From != change.To),
        ];

        static string FormatCell(AccreditedItem item, TemplateColumn column) =>
            column.Title switch
            {
                Limit => $"{item.DetectionLimit}",
                Unit => item.Unit,
                Holding => $"{item.HoldingHours}",
                From => $"{item.ValidFrom:yyyy-MM-dd}",
                Until => $"{item.ValidUntil:yyyy-MM-dd}",
                _ => "",
            };
    }

    private Laboratory? FindStation(Cells cells, List<Laboratory> stations)
    {
        var key = UserInput.NameKey(cells.Text(Station));
        if (stations.FindAll(each => key.Length == 0 ? each.Id == db.Caller.OrganisationId : UserInput.NameKey(each.Name) == key) is [var station])
        {
            cells.ReportFilled(Station, station.Name, "未填写，按本单位。");
            return station;
        }
        cells.AddFault(Station, "请填写管辖范围内一个已登记的监测站的名称。");
        return null;
    }

    private Task<List<Laboratory>> LoadStations(CancellationToken ct) => db.Set<Laboratory>().AsNoTracking().OrderBy(each => each.Division).ToListAsync(ct);
}
