using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;
using Qingjian.Registry.Sources.Checks;

namespace Qingjian.Registry.Vehicles;

/// <summary>车辆和非道路移动机械, each with its last inspection. A known plate is brought up to date; its inspections stay.</summary>
internal sealed class VehicleImport(RegistryDb db, IDivisions divisions, PlaceCheck places, LiveSignals live) : IImportKind
{
    private const string Plate = "号牌号码",
        PlateKind = "号牌种类",
        Kind = "车辆类型",
        Fuel = "燃料种类",
        Stage = "排放阶段",
        Owner = "所有人",
        Division = "区划代码",
        Registered = "登记日期",
        Checked = "检验日期",
        Result = "检验结论",
        Station = "检验机构",
        Values = "检验数据";

    private static readonly Dictionary<string, string> Titles = new() { ["division"] = Division };

    private static readonly (string, bool)[] Conclusions = [("合格", true), ("通过", true), ("不合格", false), ("不通过", false)];

    public string Key => "vehicles";
    public string Name => "移动源";
    public Permission Duty => Permission.EditSources;
    public int Order => 70;
    public ModuleDb Db => db;

    public Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct) =>
        Task.FromResult<IReadOnlyList<TemplateColumn>>([
            new(Plate, "机动车号牌，非道路移动机械填写环保登记号码。", Required: true, Example: "陕H12345", Width: 14)
            {
                Also = ["车牌号", "车牌", "号牌", "环保登记号码"],
            },
            new(Kind, "如重型货车、挖掘机。", Width: 14) { Also = ["机械类型", "类型", "车型"] },
            new(Fuel, "如柴油、汽油、纯电动。", Width: 12) { Also = ["燃料", "燃油类型"] },
            new(Stage, "如国六。", Width: 10) { Also = ["排放标准", "标准阶段"] },
            new(Owner, "单位或个人；列表中隐去个人姓名。", Width: 24) { Also = ["车主", "机动车所有人"] },
            new(Division, "所在县（市、区）；不填默认为本岗位的区划。", Example: "611002", Width: 12) { Also = ["区县", "区划"] },
            new(Registered, "初次登记的日期。", Width: 12) { Also = ["初次登记日期", "注册日期"] },
            new(Checked, "最近一次排放检验的日期。", Width: 12) { Also = ["检测日期", "最近检验"] },
            new(Result, "合格或不合格。", Choices: ["合格", "不合格"], Width: 10) { Also = ["检测结果", "检验结果", "结论"] },
            new(Station, "检验机构的名称。", Width: 24) { Also = ["检测机构", "检测站"] },
            new(Values, "报告上的数值，如光吸收系数0.5。", Width: 24) { Also = ["检测数据"] },
            new(PlateKind, "如大型汽车、小型汽车，或号牌的颜色；号码相同、种类不同的是两辆车。", Width: 12)
            {
                Also = ["号牌颜色", "车牌颜色", "号牌类型", "车牌类型", "车牌种类"],
            },
        ]);

    public async Task<CheckRow> Begin(IReadOnlyList<TemplateColumn> columns, bool changes, CancellationToken ct)
    {
        var rowsByPlate = new Dictionary<string, List<ImportRow>>();
        var passedVisits = new HashSet<(string Plate, DateOnly? On, string Station)>();
        var platesByNumber = new Dictionary<string, List<(string Key, string Kind)>>();
        return await Task.FromResult<CheckRow>(Check);

        // The key of the row's vehicle among the vehicles with the same number, stored or earlier in the list.
        string ResolvePlateKey(string number, string kind, List<Vehicle> stored, Cells cells)
        {
            var sameNumber = platesByNumber[number] = platesByNumber.GetValueOrDefault(number)
                ?? stored.ConvertAll(each => (each.Plate, PlateText.NormaliseKind(each.PlateKind)));
            var word = PlateText.NormaliseKind(kind);
            if (word.Length == 0 && sameNumber.Count > 1)
                cells.AddFault(PlateKind, $"{number}有{string.Join('、', sameNumber.Select(each => each.Kind))}等多种号牌，请填写号牌种类。");
            var at = sameNumber.FindIndex(each => word.Length == 0 || each.Kind == word || each.Kind.Length == 0);
            if (at >= 0)
                sameNumber[at] = (sameNumber[at].Key, word.Length > 0 ? word : sameNumber[at].Kind);
            else
                sameNumber.Add((sameNumber.Exists(each => each.Key == number) ? $"{number}（{word}）" : number, word));
            return sameNumber[at >= 0 ? at : ^1].Key;
        }

        // One vehicle may appear in several rows, each with a different inspection.
        string? CheckRepeatedRow(string plate, Cells cells, ImportRow row)
        {
            var rows = rowsByPlate[plate] = rowsByPlate.GetValueOrDefault(plate, []);
            foreach (var earlier in rows)
            {
                var other = new Cells(columns, earlier);
                if (other.Text(Checked) == cells.Text(Checked) && other.Text(Result) == cells.Text(Result))
                    return $"与{earlier.DescribePlace()}重复。";
                if (
                    Array.Find([Kind, Fuel, Owner, Division], title => other.Optional(title) is { } was && cells.Optional(title) is { } now && was != now) is
                    { } differingColumn
                )
                    return $"{earlier.DescribePlace()}是同一辆车，{differingColumn}不同，请核对。";
            }
            rows.Add(row);
            return null;
        }

        async ValueTask<CheckedRow> Check(ImportRow row)
        {
            var cells = new Cells(columns, row);
            var number = PlateText.Normalise(cells.Text(Plate));
            var (from, until) = ($"{number}（", $"{number}）");
            var stored = await db
                .Vehicles.IgnoreQueryFilters()
                .AsNoTracking()
                .Where(v => v.Plate == number || (string.Compare(v.Plate, from) >= 0 && string.Compare(v.Plate, until) < 0))
                .ToListAsync(ct);
            var plate = ResolvePlateKey(
                number,
                FormFields.ReadText(new(PlateKind) { MaxLength = 20, Optional = true }, PlateKind, ReadPlateKind(cells), cells.Faults),
                stored,
                cells
            );
            if (number.Length is < 5 or > 20)
                cells.AddFault(Plate, number.Length == 0 ? "请填写号牌号码。" : $"号牌号码“{cells.Text(Plate)}”应为5至20位字母、数字和汉字。");
            else if (PlateText.HasSeveralPlates(number))
                cells.AddFault(Plate, $"“{cells.Text(Plate)}”包含多个号牌，请每行填写一个。");
            else if (CheckRepeatedRow(plate, cells, row) is { } repeatFault)
                cells.AddFault(Plate, repeatFault);
            var (registeredOn, checkedOn) = (cells.Day(Registered), cells.Day(Checked));
            if (checkedOn > db.Today)
                cells.AddFault(Checked, "检验日期不能晚于今天。");
            if (checkedOn < registeredOn)
                cells.Note(Checked, "检验日期早于登记日期，请核对。");
            var passed = cells.Optional(Result) is null or "未检验" ? (bool?)null : cells.Choice(Result, Conclusions, true);
            if (checkedOn is null != passed is null)
                cells.AddFault(checkedOn is null ? Checked : Result, "检验日期和检验结论应一并填写。");
            var known = stored.Find(v => v.Plate == plate);
            var division = cells.ReadDivision(Division, divisions, db.Caller.Division) is { Length: > 0 } typed
                ? places.Division(cells.Faults, cells.Notes, typed, db.Caller.Division, allowsCity: true)
                : known?.Division ?? db.Caller.DivisionCode;
            if (known?.Division.StartsWith(db.Caller.Division, StringComparison.Ordinal) == false)
                cells.AddFault(Plate, $"{plate}登记在{divisions.NameOf(known.Division)}，不在管辖范围内，请由当地更新。");
            cells.ReportStored(Plate, plate, plate == number ? null : "该号码另有一辆号牌种类不同的车。");
            if (ReadStage(cells) is { } stage)
                cells.ReportStored(Stage, stage);
            if (known is null || cells.Optional(Division) is not null)
                cells.ReportDivision(Division, divisions, division, cells.Optional(Division) is null ? "未填写，按您的管辖范围。" : null);
            List<CellChange> differences = [];
            if (cells.IsGood && known is not null)
                differences = ListDifferences(known, division, registeredOn, cells, columns);
            if (differences.Count > 0 && !changes)
                cells.AddFault(Plate, $"{plate}已经登记，内容不同；如需按文件更改，请勾选“更改已登记的内容”。");
            // A vehicle that fails returns to the station until it passes, so a pass supersedes a failure of the same visit, even where a list has the latest
            // first.
            var visit = (plate, checkedOn, cells.Text(Station));
            var isSuperseded = passed == false && passedVisits.Contains(visit);
            if (passed == true && cells.IsGood)
                passedVisits.Add(visit);
            var checkedRow = cells.ToCheckedRow(Titles, () =>
                SaveVehicle(plate, division, registeredOn, checkedOn, passed, isSuperseded, cells, known is not null, ct)
            );
            // A new inspection of a known vehicle counts as new data, even if nothing else changes.
            if (differences.Count > 0)
                return checkedRow with { Changes = differences };
            var nothingNew =
                checkedRow.IsGood
                && known is not null
                && (known.PlateKind.Length > 0 || ReadPlateKind(cells) is null)
                && (checkedOn is null || await HasCheck(plate, checkedOn.Value, passed == true, cells, ct));
            return nothingNew ? checkedRow with { Changes = [] } : checkedRow;
        }
    }

    // A row that names no station, like the rows of an export, matches an inspection by any station.
    private Task<bool> HasCheck(string plate, DateOnly checkedOn, bool passed, Cells cells, CancellationToken ct)
    {
        var station = cells.Text(Station);
        return db.VehicleChecks.AnyAsync(c => c.Plate == plate && c.On == checkedOn && c.Passed == passed && (station == "" || c.Station == station), ct);
    }

    // A blank cell keeps the stored value.
    private List<CellChange> ListDifferences(Vehicle known, string division, DateOnly? registeredOn, Cells cells, IReadOnlyList<TemplateColumn> columns)
    {
        (string Title, string From, string To)[] pairs =
        [
            (Kind, known.Kind, cells.Optional(Kind) ?? known.Kind),
            (Fuel, known.Fuel, cells.Optional(Fuel) ?? known.Fuel),
            (Stage, known.Stage, ReadStage(cells) ?? known.Stage),
            (Owner, known.Owner, ReadOwner(cells, known.Owner)),
            (Division, divisions.NameOf(known.Division), divisions.NameOf(division)),
            (Registered, FormatDay(known.RegisteredOn), FormatDay(registeredOn ?? known.RegisteredOn)),
        ];
        return
        [
            .. columns
                .Select((column, at) => (At: at, Pair: pairs.FirstOrDefault(pair => pair.Title == column.Title)))
                .Where(each => each.Pair.Title is not null && each.Pair.From != each.Pair.To)
                .Select(each => new CellChange(each.At, each.Pair.From, each.Pair.To)),
        ];

        static string FormatDay(DateOnly? day) => day?.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture) ?? "";
    }

    private static string? ReadPlateKind(Cells cells) => cells.Optional(PlateKind) ?? UserInput.Optional(PlateText.ExtractKind(cells.Text(Plate)));

    // 国Ⅴ, 国V and 国5 are 国五.
    private static string? ReadStage(Cells cells)
    {
        string[] roman = ["I", "II", "III", "IV", "V", "VI"];
        var typed = cells.Optional(Stage);
        var plain = UserInput.NameKey(typed ?? "");
        var at = Enumerable.Range(0, roman.Length).FirstOrDefault(n => plain == $"国{roman[n]}" || plain == $"国{"ⅠⅡⅢⅣⅤⅥ"[n]}" || plain == $"国{n + 1}", -1);
        return at < 0 ? typed : $"国{"一二三四五六"[at]}";
    }

    // An export masks a person's name; when the masked name is imported again, the stored name is kept.
    private static string ReadOwner(Cells cells, string known) => cells.Optional(Owner) is { } typed && typed != ListVehicles.MaskOwner(known) ? typed : known;

    public Task OnCompleted(CancellationToken ct)
    {
        live.Raise("vehicles");
        return Task.CompletedTask;
    }

    private async Task<AuditRecord?> SaveVehicle(
        string plate,
        string division,
        DateOnly? registeredOn,
        DateOnly? checkedOn,
        bool? passed,
        bool isSuperseded,
        Cells cells,
        bool known,
        CancellationToken ct
    )
    {
        var row = known ? await db.Vehicles.SingleAsync(v => v.Plate == plate, ct) : db.Vehicles.Local.FindEntry(plate)?.Entity;
        if (row is null)
            db.Add(row = new() { Plate = plate, Division = division });
        // A blank cell keeps the stored value.
        row.Division = division;
        row.PlateKind = row.PlateKind.Length > 0 ? row.PlateKind : ReadPlateKind(cells) ?? "";
        row.Kind = cells.Optional(Kind) ?? row.Kind;
        row.Fuel = cells.Optional(Fuel) ?? row.Fuel;
        row.Stage = ReadStage(cells) ?? row.Stage;
        row.Owner = ReadOwner(cells, row.Owner);
        row.RegisteredOn = registeredOn ?? row.RegisteredOn;
        if ((checkedOn, passed) is not ({ } day, { } good))
            return null;
        if (!isSuperseded && (row.CheckedOn is null || day >= row.CheckedOn))
            (row.CheckedOn, row.Passed) = (day, good);
        // A vehicle that fails may pass on the same day.
        var station = cells.Text(Station);
        if (!known || !await HasCheck(plate, day, good, cells, ct))
            db.Add(
                new VehicleCheck
                {
                    Id = NewId.Make(),
                    Plate = plate,
                    On = day,
                    Passed = good,
                    Station = station,
                    Result = cells.Text(Values),
                }
            );
        return null;
    }
}
