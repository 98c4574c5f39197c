using Qingjian.Registry.Contract.Imports;
using Qingjian.Staff.Equipment.Models;
using Qingjian.Staff.Standard;

namespace Qingjian.Staff.Equipment;

/// <summary>Imports a list of assets with one piece in each row. The number is required, so that sending the same list twice creates no duplicates.</summary>
internal sealed partial class ImportDevices(StaffDb db, EquipmentLaw law, Holders holders, Workflow<Device> workflow, LiveSignals live) : IImportKind
{
    private const string Number = "装备编号",
        Kind = "种类",
        Model = "型号",
        Owner = "所属单位",
        Count = "数量",
        State = "状态",
        Serial = "出厂编号",
        Location = "存放位置",
        Bought = "购置日期",
        Price = "单价（元）",
        Needs = "需要检定",
        Certificate = "检定证书编号",
        Body = "检定机构",
        On = "检定日期",
        Until = "检定有效期至";

    private static readonly Dictionary<string, string> Titles = new()
    {
        ["number"] = Number,
        ["boughtOn"] = Bought,
        ["price"] = Price,
        ["on"] = On,
        ["until"] = Until,
    };

    private static readonly (string, EquipmentState)[] States =
    [
        ("在库", EquipmentState.InStore),
        ("在用", EquipmentState.InStore),
        ("正常", EquipmentState.InStore),
        ("闲置", EquipmentState.InStore),
        ("维修", EquipmentState.Repairing),
        ("送检", EquipmentState.Repairing),
        ("丢失", EquipmentState.Lost),
        ("报废", EquipmentState.Scrapped),
    ];

    public string Key => "equipment";
    public string Name => "装备台账";
    public Permission Duty => Permission.KeepEquipment;
    public int Order => 95;
    public ModuleDb Db => db;

    public async Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct) =>
        [
            new(Number, "每件一个，登记后不能再改。", Required: true, Example: "SL-ZB-0001")
            {
                Also = ["资产编号", "设备编号", "仪器编号", "管理编号", "卡片编号", "资产编码", "编号"],
            },
            new(Kind, "装备标准中的名称或代码。", Required: true, Choices: [.. law.Now.Equipment.Select(kind => $"{kind.Code} {kind.Name}")], Width: 36)
            {
                Also = ["装备名称", "资产名称", "设备名称", "仪器名称", "名称"],
            },
            new(Model, "同一型号的写法须一致。", Required: true) { Also = ["规格型号", "品牌型号"] },
            new(Owner, "全称或简称；不填默认为本单位。", Choices: [.. (await holders.ListHolders(ct)).Select(each => each.Card.ShortName)])
            {
                Also = ["使用单位", "配备单位", "单位名称", "使用部门", "管理部门", "保管部门"],
            },
            new(Count, "每件一行，可以不填。", Width: 8),
            new(State, "不填默认为在库；借出请在导入后办理。", Choices: Cells.Words(States), Width: 10) { Also = ["使用状况", "使用状态", "资产状态"] },
            new(Serial, "机身上的编号。") { Also = ["序列号", "机身编号"] },
            new(Location, "日常存放位置。") { Also = ["存放地点"] },
            new(Bought, "仅知年月时填写年月；不详可留空。", Example: "2024-06-18", Width: 14) { Also = ["取得日期", "采购日期", "购买日期", "购置时间"] },
            new(Price, "不详可留空，请勿填0。", Example: "26800", Width: 14) { Also = ["单价", "原值", "资产原值", "价格", "价值", "资产价值", "账面原值"] },
            new(Needs, "填写检定记录的均视为需要。", Choices: Cells.YesNo, Width: 10),
            new(Certificate, "最近一次检定或校准。") { Also = ["证书编号", "校准证书编号"] },
            new(Body, "出具证书的机构。", Width: 24) { Also = ["校准机构", "检定单位"] },
            new(On, "须与有效期同时填写。", Example: "2026-06-18", Width: 14) { Also = ["校准日期"] },
            new(Until, "证书上的最后一天。", Example: "2027-06-17", Width: 14) { Also = ["有效期至", "校准有效期至", "检定有效期"] },
        ];

    public async Task<CheckRow> Begin(IReadOnlyList<TemplateColumn> columns, bool changes, CancellationToken ct)
    {
        var storedNumbers = (await db.Set<Device>().IgnoreQueryFilters().Select(each => each.Number).ToListAsync(ct)).ToHashSet();
        var placesByNumber = new Dictionary<string, string>();
        var (owners, today) = ((await holders.ListHolders(ct)).Select(each => each.Card).ToList(), db.Today);
        return row =>
        {
            var cells = new Cells(columns, row);
            var number = DeviceNumber.Normalise(cells.Text(Number));
            if (DeviceNumber.Validate(number) is { } numberFault)
                cells.AddFault(numberFault);
            else if (storedNumbers.Contains(number))
                cells.MarkKnown(Number, "台账已经有该编号。");
            else if (!placesByNumber.TryAdd(number, row.DescribePlace()))
                cells.AddFault(Number, $"{placesByNumber[number]}已经有该编号。");
            if (
                UserInput.ToHalfWidth(cells.Text(Count)) is not ['1' or '一', '台' or '套' or '部' or '件' or '个' or '辆' or '架']
                && cells.ReadInteger(Count) is not (null or 1)
            )
                cells.AddFault(Count, "每件装备均有独立的编号和标签，请每件填写一行。");
            var (kind, owner, calibration) = (ReadKind(cells), ReadOwner(cells, owners), ReadCalibration(cells, today));
            var state = ReadState(cells);
            var request = new RegisterDevice.Request(
                kind?.Code ?? "",
                cells.RequireLine(Model, 60),
                owner?.Id ?? "",
                number,
                cells.ReadLine(Serial, 60),
                cells.ReadLine(Location, 100),
                ReadPurchaseDay(cells),
                Money.Of(cells.Number(Price)),
                cells.Flag(Needs) || calibration is not null
            );
            cells.ReportStored(Number, number);
            if (kind is not null)
                cells.ReportMatch(Kind, kind.Name);
            cells.ReportFilled(Owner, owner?.ShortName, "未填写，按本单位。");
            cells.ReportFilled(State, "在库");
            if (calibration is not null)
                cells.ReportStored(Needs, "是", "有检定记录。");
            if (Purchase.Validate(request.BoughtOn, request.Price, today) is { } fault)
                cells.AddFault(fault);
            return ValueTask.FromResult(cells.ToCheckedRow(Titles, AddDevice));

            async Task<AuditRecord?> AddDevice()
            {
                var device = RegisterDevice.CreateDevice(request, number, owner!, await DeviceModel.FindOrAdd(db, kind!, request.Model, ct), db.Now);
                device.State = state;
                device.SetCalibrations(calibration is null ? [] : [calibration]);
                workflow.AddNew(device, "register", "导入台账", calibration);
                return null;
            }
        };
    }

    public Task OnCompleted(CancellationToken ct)
    {
        live.Raise(DeviceStateMachine.Table.Topic);
        live.Raise("inbox");
        return Task.CompletedTask;
    }

    private EquipmentKind? ReadKind(Cells cells)
    {
        var (standard, typed) = (law.Now, cells.Text(Kind));
        if (standard.Find(DeviceNumber.Normalise(cells.Code(Kind))) is { } kindByCode)
            return kindByCode;
        if (KindNames.FindKind(typed, standard.Equipment) is not { } kind)
        {
            var hint = KindNames.SuggestKinds(typed, standard.Equipment) is { Count: > 0 } nearest
                ? $"可能是{string.Join("或者", nearest.Select(each => $"{each.Code} {each.Name}"))}；如确为，请填写代码。"
                : "无法对应装备标准中的种类，请从模板的下拉列表中选择，或填写代码（如B06）。";
            cells.AddFault(Kind, $"{hint}配件和成套装备中的单件不单独登记。");
            return null;
        }
        if (typed != kind.Name)
            cells.Note(Kind, $"记为“{kind.Name}”。");
        return kind;
    }

    // 待报废 contains 报废, and scrapping cannot be undone, so only the exact word is accepted.
    private static EquipmentState ReadState(Cells cells)
    {
        var (typed, state) = (cells.Text(State), cells.Choice(State, States, EquipmentState.InStore));
        if (state == EquipmentState.Scrapped && typed is not ("报废" or "已报废"))
            cells.AddFault(State, "报废后不能恢复。如已批准，请填写“报废”；如尚未批准，请填写“在库”或“维修”。");
        return state;
    }

    private OrganisationCard? ReadOwner(Cells cells, List<OrganisationCard> owners)
    {
        var key = UserInput.NameKey(cells.Text(Owner));
        var found = owners.FindAll(each =>
            key.Length == 0 ? each.Id == db.Caller.OrganisationId : UserInput.NameKey(each.Name) == key || UserInput.NameKey(each.ShortName) == key
        );
        const string fault = "请填写管辖范围内一个单位的全称或简称。";
        if (found is [var owner])
        {
            cells.ReportFilled(Owner, owner.ShortName, "未填写，记在本单位。");
            return owner;
        }
        // A register of assets names departments within a unit.
        return cells.AskWhich(Owner, found.Count > 0 ? found : owners, each => each.ShortName, "不是已登记的单位。", fault);
    }

    // A register of assets often gives only the month. Nothing is calculated from the day.
    private static DateOnly? ReadPurchaseDay(Cells cells)
    {
        if (MonthPattern().Match(UserInput.ToHalfWidth(cells.Text(Bought))) is not { Success: true } month)
            return cells.Day(Bought);
        var first = new DateOnly(
            int.Parse(month.Groups["year"].Value, CultureInfo.InvariantCulture),
            int.Parse(month.Groups["month"].Value, CultureInfo.InvariantCulture),
            1
        );
        cells.ReportStored(Bought, first.ToString("O", CultureInfo.InvariantCulture), "仅填写了年月，记为该月的1日。");
        return first;
    }

    // 2019.1 is left out: as a number it may have been 2019.10.
    [GeneratedRegex(@"^(?<year>(19|20)[0-9]{2})(\s*[-/年]\s*(?<month>0?[1-9]|1[0-2])\s*月?份?|\.(?<month>0[1-9]|[2-9]|1[0-2])|(?<month>0[1-9]|1[0-2]))$")]
    private static partial Regex MonthPattern();

    private static DeviceCalibration? ReadCalibration(Cells cells, DateOnly today)
    {
        var (on, until) = (cells.Day(On), cells.EndOfTerm(Until, cells.Day(On)));
        if (on is null && until is null && cells.Optional(Certificate) is null)
            return null;
        var certificate = UserInput.ToHalfWidth(cells.RequireLine(Certificate, 60));
        if (on is not { } first || until is not { } last)
        {
            cells.AddFault(on is null ? On : Until, "检定日期和有效期均须填写，以确定测量有效的期间。");
            return null;
        }
        if (DeviceCalibration.CheckDates(first, last, today) is { } fault)
            cells.AddFault(fault);
        else if (last < today)
            cells.Note(Until, "检定已经过期，导入后不能借出。");
        return new(first, last, certificate, cells.ReadLine(Body, 100), [], WithdrawnFor: null);
    }
}
