using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;
using Qingjian.Registry.Sources;
using Qingjian.Registry.Sources.Checks;

namespace Qingjian.Registry.Imports;

/// <summary>排放口, each with the emission standard that applies to it.</summary>
internal sealed class OutletImport(RegistryDb db, ISources sources, OutletCheck checks, DutiesCheck duties, ISourceRules rules, FactorWords words) : IImportKind
{
    private static readonly Dictionary<string, string> Titles = new()
    {
        ["code"] = "排放口编号",
        ["name"] = "排放口名称",
        ["medium"] = "介质",
        ["referenceOxygen"] = "基准氧含量（%）",
        ["builtOn"] = "建成日期",
        ["longitude"] = "经度",
        ["latitude"] = "纬度",
        ["note"] = "备注",
        ["standards[0].standardNo"] = "执行标准",
        ["standards[0].category"] = "标准类别",
        ["standards[0].units"] = "新建或现有",
    };

    public string Key => "outlets";
    public string Name => "排放口";
    public Permission Duty => Permission.EditSources;
    public int Order => 20;
    public ModuleDb Db => db;

    public Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct)
    {
        var standards = rules.StandardsOn(db.Today);
        return Task.FromResult<IReadOnlyList<TemplateColumn>>([
            new(Owners.EnterpriseTitle, "已登记企业的统一社会信用代码或全称。", Required: true, Width: 32) { Also = Owners.EnterpriseHeadings },
            new("排放口编号", "DA（废气）或DW（废水）加3位数字。", Required: true, Example: "DA001", Width: 12)
            {
                Also = ["排口编号", "排污口编号", "排放口代码", "监测点编号", "排口"],
            },
            new("排放口名称", "如1号焚烧炉排气筒。", Required: true, Width: 24) { Also = ["排口名称", "排污口名称", "监测点名称", "点位名称"], Asked = true },
            new("介质", "废水或废气。", Required: true, Choices: Cells.Words(Cells.Media), Width: 8),
            new("基准氧含量（%）", "废气折算用；没有折算的留空。", Example: "11", Width: 14),
            new("建成日期", "有的限值按建设时间区分。", Example: "2016-05-01", Width: 12),
            new("经度", "十进制度。", Width: 12) { Also = ["中心经度", "lng", "lon", "longitude"] },
            new("纬度", "十进制度。", Width: 12) { Also = ["中心纬度", "lat", "latitude"] },
            new("坐标系", "不填时按CGCS2000。", Choices: Cells.Words(SourceWords.Datums), Width: 12),
            new("坐标已核实", "坐标在区划边界之外但确认无误时填“是”。", Choices: Cells.YesNo, Width: 12),
            new("执行标准", "从列表中选标准号；暂不登记可留空。", Choices: [.. standards.Select(s => s.StandardNo)], Example: "GB 18485-2014", Width: 20),
            new(
                "标准类别",
                "该标准限值表中的类别。",
                Choices: [.. standards.SelectMany(s => s.Categories).Select(c => c.Name).Distinct()],
                Example: "生活垃圾焚烧",
                Width: 28
            ),
            new("新建或现有", "用于确定标准的适用起始日期；不填时按标准类别，类别不分的为新建。", Choices: Cells.Words(SourceWords.Ages), Width: 12),
            new("标准起始日期", "该排放口开始执行此标准的日期；不填时取建成日期，两者均不填时为今天。", Example: "2016-05-01", Width: 14),
            new("监测因子", "自动监测的因子，用顿号隔开。可以不填：收到小时数据后，按报文和执行标准自动登记。", Example: "颗粒物、二氧化硫", Width: 28)
            {
                Also = ["自动监测因子", "在线监测因子"],
            },
            new("备注", "其他说明。", Width: 24) { Also = ["说明", "备注说明"] },
        ]);
    }

    public async Task<CheckRow> Begin(IReadOnlyList<TemplateColumn> columns, bool changes, CancellationToken ct)
    {
        var owners = await sources.LoadOwners(ct);
        var today = db.Today;
        var earlierRows = new Dictionary<(string, string), string>();
        return row => ValueTask.FromResult(Check(row));

        CheckedRow Check(ImportRow row)
        {
            var cells = new Cells(columns, row);
            var owner = owners.FindEnterprise(cells);
            var medium = cells.Choice("介质", Cells.Media, (Medium)0);
            var name = cells.Optional("排放口名称");
            var form = checks.Check(
                new StableOutletRequest(
                    cells.Text("排放口编号"),
                    name ?? AskForName(cells),
                    medium,
                    cells.Percent("基准氧含量（%）", 1),
                    cells.Day("建成日期"),
                    Traits: null,
                    cells.Degrees("经度"),
                    cells.Degrees("纬度"),
                    cells.Choice("坐标系", SourceWords.Datums, Datum.Unknown),
                    cells.Flag("坐标已核实"),
                    Closed: false,
                    cells.Text("备注"),
                    0
                ),
                owner?.Division ?? "",
                today,
                cells.Faults,
                cells.Notes
            );
            cells.ReportStored("排放口编号", form.Code);
            ListedSources.ShowConverted(cells, cells.Choice("坐标系", SourceWords.Datums, Datum.Unknown), form.Longitude, form.Latitude);
            cells.PlaceOnMap($"{owner?.Name} {form.Code}".Trim(), form.Longitude, form.Latitude);
            // The standard and the factors depend on the medium, and cannot be checked without it.
            var (standard, factors) = Enum.IsDefined(medium) ? (ReadStandard(cells, form, medium, today), ReadFactors(cells, medium)) : (null, []);
            if (owner is not null && form.Code.Length > 0)
            {
                var registered = owners.OutletsOf(owner).FirstOrDefault(o => o.Code == form.Code);
                if (registered is not null && (name is null || UserInput.NameKey(registered.Name) == UserInput.NameKey(form.Name)))
                    cells.MarkKnown("排放口编号", $"“{owner.Name}”已有排放口{form.Code}，导入不会覆盖。");
                else if (registered is not null)
                    cells.AddFault("排放口编号", $"“{owner.Name}”已有排放口{form.Code}，导入不会覆盖。");
                else if (!earlierRows.TryAdd((owner.Id, form.Code), row.DescribePlace()))
                    cells.AddFault("排放口编号", $"与{earlierRows[(owner.Id, form.Code)]}重复。");
            }
            return cells.ToCheckedRow(Titles, () =>
            {
                var made = OutletActions.CreateOutlet(form, owner!.Id, owner.Division);
                db.Outlets.Add(made);
                if (standard is not null)
                    db.Standards.Add(OutletActions.CreateStandard(standard, made.Id));
                db.Factors.AddRange(factors.Select((factor, at) => OutletActions.CreateFactor(factor, made.Id, at)));
                return Task.FromResult<AuditRecord?>(
                    new AuditRecord("outlet.import", "outlet", made.Id, $"导入登记排放口{made.Code} {made.Name}").Publish(
                        new SourceChanged(owner.Id, made.Id, MonitorId: null)
                    )
                );
            });
        }
    }

    // The tables of a permit may have the numbers alone.
    private static string AskForName(Cells cells)
    {
        if (cells.AskMeaning("排放口名称", "", ["暂用编号作名称"], "表中未填写排放口名称。导入后可在企业档案中修改。") is null)
            return "";
        var code = CodeText.Normalise(cells.Text("排放口编号"), out _);
        cells.ReportStored("排放口名称", code, "未填写名称，暂用编号。");
        return code;
    }

    private List<KnownFactor> ReadFactors(Cells cells, Medium medium)
    {
        List<KnownFactor> factors = [];
        foreach (
            var typed in cells.Text("监测因子").Split(['、', ',', '，', ';', '；'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
        )
            if (!words.Code(typed, medium).Try(out var code, out var why))
                cells.AddFault("监测因子", why.Message);
            else if (rules.FindFactor(code) is not { } known || (known.Medium is { } of && of != medium))
                cells.AddFault("监测因子", $"“{typed}”不是该介质的因子，请核对。");
            else if (!factors.Contains(known))
                factors.Add(known);
        if (factors.Count > 0)
            cells.ReportStored("监测因子", string.Join('、', factors.Select(factor => factor.Name)));
        return factors;
    }

    // Lists put the title before the number and the class behind it, and shorten the class: 城镇污水处理厂污染物排放标准GB 18918-2002 一级A.
    private (string StandardNo, string Category, UnitAge? Units) MatchStandard(string number, string category, UnitAge? age, Medium medium, DateOnly today)
    {
        var text = Normalise(number);
        if (rules.StandardsOn(today).Where(s => text.Contains(Normalise(s.StandardNo), StringComparison.Ordinal)).ToList() is not [var known])
            return (number, category, null);
        var at = text.IndexOf(Normalise(known.StandardNo), StringComparison.Ordinal);
        var afterNumber = text[(at + Normalise(known.StandardNo).Length)..];
        var classes = known.Categories.Where(c => c.Medium == medium).ToList();
        // Figures beside the number may be those of a second standard, which must not be lost.
        if (text[..at].Any(char.IsAsciiDigit) || (afterNumber.Count(char.IsAsciiDigit) > 2 && !classes.Exists(c => Normalise(c.Name) == afterNumber)))
            return (number, category, null);
        var wanted = category.Length > 0 ? category : afterNumber;
        var candidates =
            classes.FindAll(c => c.Name == wanted) is [_, ..] named ? named
            : classes.FindAll(c => Normalise(c.Name) == Normalise(wanted)) is [_, ..] alike ? alike
            : classes.FindAll(c => Normalise(c.Name).Contains(Normalise(wanted), StringComparison.Ordinal));
        // Of 燃煤锅炉(新建) and 燃煤锅炉(现有) the column 新建或现有 chooses.
        if (age is not null && candidates.FindAll(c => (AgeOf(c) ?? age) == age) is [_, ..] ofAge)
            candidates = ofAge;
        return candidates.DistinctBy(c => c.Name).ToList() is [var one]
            ? (known.StandardNo, one.Name, candidates.DistinctBy(AgeOf).Count() == 1 ? AgeOf(one) : null)
            : (known.StandardNo, wanted, null);

        static UnitAge? AgeOf(KnownCategory of) =>
            of.Units
            ?? (SourceWords.Ages.Where(word => of.Name.Contains(word.Item1, StringComparison.Ordinal)).ToList() is [var ageWord] ? ageWord.Item2 : null);

        static string Normalise(string typed) => string.Concat(CodeText.Normalise(typed, out _).Where(sign => sign is not ('(' or ')')));
    }

    private AppliedStandard? ReadStandard(Cells cells, StableOutletRequest form, Medium medium, DateOnly today)
    {
        if (cells.Optional("执行标准") is not { } number)
        {
            if (cells.Optional("标准类别") is not null)
                cells.AddFault("执行标准", "填写了标准类别，请同时填写标准号。");
            return null;
        }
        var age = cells.Choice<UnitAge?>("新建或现有", [.. SourceWords.Ages.Select(word => (word.Item1, (UnitAge?)word.Item2))], null);
        var (standardNo, category, units) = MatchStandard(number, cells.Text("标准类别"), age, medium, today);
        var standard = new AppliedStandard(standardNo, category, age ?? units ?? UnitAge.New, cells.Day("标准起始日期") ?? form.BuiltOn ?? today, Until: null);
        var faults = cells.Faults.Count;
        standard = duties.Check(new DutiesForm([], [standard], [], 0), medium, cells.Faults, cells.Notes).Standards[0];
        if (BoundaryLimits.Check(medium, form.Name, standard, others: [], "标准类别") is { } mixed)
            cells.Faults.Add(mixed);
        if (cells.Faults.Count > faults)
            return standard;
        cells.ReportStored("执行标准", standard.StandardNo);
        cells.ReportStored("标准类别", category, $"{standardNo}中只有该类相符。");
        cells.ReportFilled(
            "新建或现有",
            SourceWords.Ages.First(word => word.Item2 == (age ?? units ?? UnitAge.New)).Item1,
            units is null ? "未填写，按新建。" : "按标准类别。"
        );
        cells.ReportFilled("标准起始日期", form.BuiltOn ?? today, form.BuiltOn is null ? "未填写，从今天起执行；此前的数据不判定。" : "未填写，取建成日期。");
        return standard;
    }
}
