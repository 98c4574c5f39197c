using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;
using Qingjian.Registry.Law;
using Qingjian.Registry.Places;
using Qingjian.Registry.Sources;
using Qingjian.Registry.Sources.Checks;

namespace Qingjian.Registry.Imports;

/// <summary>企业.</summary>
internal sealed class EnterpriseImport(RegistryDb db, EnterpriseCheck checks, MoveSource move, Divisions divisions, EntryLaw law, IStations stations)
    : IImportKind
{
    private const string KindTitle = "源的种类",
        LegalNameTitle = "营业执照名称",
        TownshipTitle = "乡镇",
        PermitClassTitle = "排污许可管理类别",
        LeaveOpen = "先空着";

    private const int MaxSuggested = 4;

    private static readonly string[] PermitClasses = ["重点", "简化", "登记"];

    private static readonly Dictionary<string, string> Titles = new()
    {
        ["name"] = "企业名称",
        ["legalName"] = LegalNameTitle,
        ["creditCode"] = "统一社会信用代码",
        ["permitNo"] = "排污许可证编号",
        ["division"] = "区划代码",
        ["industry"] = "行业代码",
        ["address"] = "地址",
        ["legalRepresentative"] = "法定代表人",
        ["contactName"] = "联系人",
        ["contactPhone"] = "联系电话",
        ["longitude"] = "经度",
        ["latitude"] = "纬度",
        ["kind"] = KindTitle,
        ["tags"] = "标签",
        ["note"] = "备注",
    };

    public string Key => "enterprises";
    public string Name => "企业";
    public Permission Duty => Permission.KeepSources;
    public int Order => 10;
    public ModuleDb Db => db;

    public Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct) =>
        Task.FromResult<IReadOnlyList<TemplateColumn>>([
            new("企业名称", "营业执照上的全称；一个单位有多个厂区的，每个厂区一行，名称中注明厂区。", Required: true, Example: "演示水泥有限公司", Width: 32)
            {
                Also = ["单位名称", "污染源名称", "排污单位", "排污单位名称", "企业全称", "厂名", "公司名称", "单位", "name"],
            },
            new(
                "统一社会信用代码",
                "18位，按GB 32100校验；同一单位的各厂区相同。不填时取排污许可证编号的前18位，或列入待补全。",
                Example: "91130200699229617X",
                Width: 22
            )
            {
                Also = ["信用代码", "社会信用代码", "组织机构代码", "机构代码", "uscc"],
            },
            new("无代码", "没有统一社会信用代码的单位填“是”。", Choices: Cells.YesNo, Width: 8),
            new("排污许可证编号", "22位：18位代码、3位数字、1位字母。", Example: "91130200699229617X001P", Width: 26)
            {
                Also = ["许可证编号", "许可证号", "排污许可证号", "许可证", "permit_no"],
            },
            new(
                "区划代码",
                "县级6位或乡镇9位代码，可从列表中选；不填或仅填到市的，按坐标或地址确定县（市、区）。",
                Choices: ListPlaceChoices(),
                Example: "611002 商州区",
                Width: 20
            )
            {
                Also =
                [
                    "行政区划代码",
                    "行政区划",
                    "区县",
                    "所在区县",
                    "县区",
                    "行政区",
                    "所属区域",
                    "所在地区",
                    "所属区县",
                    "行政区域",
                    "区县码",
                    "区县代码",
                    "区划",
                    "县（市、区）",
                    "县（区）",
                    "市（区）",
                    "区（县）",
                    "地市",
                    "城市",
                    "所在地市",
                    "市县",
                    "city",
                ],
            },
            new(
                "行业代码",
                "GB/T 4754-2017的4位小类，可从列表中选；也可以写汽修、砖瓦等通俗名称，上传后逐一选定，也可暂时留空。",
                Choices: [.. divisions.Industries.All.Where(i => i.Level == "小类").Select(i => $"{i.Code} {i.Name}")],
                Example: "3011 水泥制造",
                Width: 24
            )
            {
                Also = ["行业类别", "行业", "行业类别代码", "国民经济行业", "行业名称", "行业分类", "所属行业", "类别", "industry"],
            },
            new("地址", "生产经营场所地址。", Width: 32) { Also = ["生产经营场所地址", "单位地址", "详细地址", "企业地址"] },
            new("法定代表人", "营业执照上的法定代表人。", Width: 12) { Also = ["法人", "法人代表", "负责人"] },
            new("联系人", "企业环保联系人。", Width: 12) { Also = ["环保联系人", "环保负责人"] },
            new("联系电话", "手机号或带区号的座机号；按文本填写。", Example: "13900000000", Width: 16) { Also = ["电话", "手机", "联系方式", "手机号"] },
            new("经度", "十进制度，如109.93865。", Example: "109.93865", Width: 12) { Also = ["中心经度", "lng", "lon", "longitude"] },
            new("纬度", "十进制度，如33.87036。", Example: "33.87036", Width: 12) { Also = ["中心纬度", "lat", "latitude"] },
            new(
                "坐标系",
                "坐标的来源坐标系；GCJ-02（高德、腾讯）和BD-09（百度）会换算为CGCS2000。不填时按CGCS2000。",
                Choices: Cells.Words(SourceWords.Datums),
                Width: 12
            ),
            new("坐标已核实", "坐标在区划边界之外但确认无误时填“是”。", Choices: Cells.YesNo, Width: 12),
            new("状态", "在产、停产或关闭；不填默认为在产。", Choices: Cells.Words(SourceWords.States), Width: 10),
            new("标签", "用顿号隔开，如“重点排污单位、水泥”；已有的标签保留。", Width: 20) { Also = ["重点单位类别", "重点排污单位类别", "名录类别"] },
            new(KindTitle, "不填默认为企业事业单位。", Choices: Cells.Words(Kinds), Width: 16),
            new("备注", "其他说明。", Width: 24) { Also = ["说明", "备注说明"] },
            new(LegalNameTitle, "企业名称为厂区名称时填写；文书以其为当事人。", Width: 32) { Also = ["法人单位名称", "所属单位", "所属法人单位"] },
            new(TownshipTitle, "乡镇或街道的名称；区划表中没有的（如园区）存为标签。", Width: 14)
            {
                Also = ["所在乡镇", "所属乡镇", "乡镇街道", "乡镇（街道）", "镇街", "街道"],
            },
            new(PermitClassTitle, "重点管理、简化管理或登记管理，存为标签。", Width: 18) { Also = ["许可管理类别", "排污许可类别", "许可类别", "管理类别"] },
        ]);

    public async Task<CheckRow> Begin(IReadOnlyList<TemplateColumn> columns, bool changes, CancellationToken ct)
    {
        var (known, scope) = (await RegisteredSources.Read(db, ct), db.Caller.Division);
        var earlierRows = new Dictionary<string, List<(StableSourceRequest Form, string Place)>>();
        var changedRows = new Dictionary<string, string>();
        var suggested = new Dictionary<string, List<string>>();
        return row => ValueTask.FromResult(Check(row));

        CheckedRow Check(ImportRow row)
        {
            var cells = new Cells(columns, row);
            List<string> extraTags = [];
            var typed = WithIndustry(ListedSources.FillCreditCode(Read(cells), cells.Notes), cells, extraTags, suggested);
            List<FormNote> placingCheck = [];
            var placed = ListedSources.FillCounty(typed, scope, divisions, placingCheck);
            var existing = known.FindMatch(placed);
            var registered = changes ? existing : null;
            // A list without a county does not erase the registered county.
            if (FindTownship(cells, typed.Division.Length > 0 ? placed.Division : registered?.Division ?? placed.Division, extraTags) is { } township)
                (typed, placed) = (typed with { Division = township }, placed with { Division = township });
            else if (registered is not null && KeepsCounty(registered, typed, scope))
                placed = placed with { Division = registered.Division };
            else
                cells.Notes.AddRange(placingCheck);
            var completeForm = WithTags(registered is null ? placed : FillFromRegistered(placed, registered, cells), registered, cells, extraTags);
            var form = checks.Check(completeForm, scope, cells.Faults, cells.Notes, fromList: true, registered);
            if (registered is not null)
                form = KeepFinerCodes(form, registered);
            cells.PlaceOnMap(form.Name, form.Longitude, form.Latitude);
            if (!cells.Faults.HasField("creditCode"))
                form = CheckDuplicates(form, existing, registered, cells, row.DescribePlace());
            ReportValues(cells, form, typed, registered is null);
            return registered is null
                ? cells.ToCheckedRow(Titles, () => Register(form))
                : cells.ToCheckedRow(Titles, () => Change(registered.Id, form, ct)) with
                {
                    Changes = ListChanges(registered, form, columns),
                };
        }

        StableSourceRequest CheckDuplicates(StableSourceRequest form, Enterprise? same, Enterprise? registered, Cells cells, string place)
        {
            var (column, key) = form.CreditCode is { } code ? ("统一社会信用代码", code) : ("企业名称", Plants.NameKey(form.Name));
            var before = earlierRows.TryGetValue(key, out var rows) ? rows : earlierRows[key] = [];
            if (key.Length > 0 && before.Find(other => form.CreditCode is null || Plants.AreSamePlant(other.Form, form)) is { Place: { } duplicatePlace })
            {
                cells.AddFault(
                    column,
                    form.CreditCode is null
                        ? $"与{duplicatePlace}的企业名称重复。"
                        : $"与{duplicatePlace}的信用代码重复，排污许可证和地点也无法区分。{SisterPlants.AnotherPlantHint}"
                );
                return form;
            }
            if (registered is null && same?.CreditCode is not null && form.CreditCode is not null)
                cells.MarkKnown(
                    column,
                    $"{key}已经登记为“{same.Name}”，导入不会覆盖已有企业；如需按文件更改，请勾选“更改已登记的内容”。{SisterPlants.AnotherPlantHint}"
                );
            else if (registered is null && form.CreditCode is null && known.HasName(form.Name))
                cells.MarkKnown(column, $"“{form.Name}”已经登记。");
            else if (registered is not null && !changedRows.TryAdd(registered.Id, place))
                cells.AddFault(column, $"与{changedRows[registered.Id]}更改的是同一份档案，请核对。");
            else
            {
                if (registered is null && same is not null)
                    cells.Note(column, $"已有一份没有代码的“{same.Name}”；如为同一企业，请勾选“更改已登记的内容”，否则会另建档案。");
                var joins = registered?.CreditCode != form.CreditCode;
                if (joins && before.Count > 0)
                    cells.Note(column, $"与{before[0].Place}的信用代码相同，作为同一单位的另一个厂区登记。");
                form = SisterPlants.Check(
                    form,
                    [.. known.ListPlants(form.CreditCode).Where(e => e.Id != registered?.Id)],
                    scope,
                    joins,
                    cells.Faults,
                    cells.Notes
                );
            }
            before.Add((form, place));
            return form;
        }
    }

    // A word that is neither code nor name of a class is settled once for all its rows. One that is left open stays as a tag.
    private StableSourceRequest WithIndustry(StableSourceRequest form, Cells cells, List<string> extraTags, Dictionary<string, List<string>> suggested)
    {
        var word = form.Industry;
        if (word.Length == 0 || UserInput.ToHalfWidth(word).Count(char.IsAsciiDigit) > 1 || divisions.Industries.FindByName(word).Count > 0)
            return form;
        if (!suggested.TryGetValue(word, out var options))
            suggested[word] = options = [.. divisions.Industries.SuggestIndustries(word, MaxSuggested).Select(each => $"{each.Code} {each.Name}"), LeaveOpen];
        var chosen = cells.AskMeaning("行业代码", word, options, "不是国民经济行业分类中的名称；暂时留空的，原名称存为标签。");
        if (chosen == LeaveOpen)
            extraTags.Add(word);
        return form with { Industry = chosen is null or LeaveOpen ? "" : chosen };
    }

    // The code of the one township of that name in the county or city; a name that the table of divisions lacks stays as a tag.
    private string? FindTownship(Cells cells, string place, List<string> extraTags)
    {
        if (cells.Optional(TownshipTitle) is not { } name)
            return null;
        var within = place.Length >= 6 && divisions.Find(place[..6]) is { } known ? Descend(known.Code, withTownships: true) : [];
        var townships = within.Where(each => each.Level == "township").ToList();
        var key = UserInput.NameKey(name);
        var exact = townships.FindAll(each => each.Name == key);
        if ((exact.Count > 0 ? exact : townships.FindAll(each => Stem(each.Name) == Stem(key))) is [var only])
        {
            cells.ReportMatch(TownshipTitle, only.Name);
            return only.Code;
        }
        cells.Note(TownshipTitle, "区划表中无法确定该乡镇，已存为标签。");
        extraTags.Add(name);
        return null;

        static string Stem(string name) =>
            name.Replace("街道办事处", "", StringComparison.Ordinal).Replace("街道", "", StringComparison.Ordinal).TrimEnd('镇', '乡');
    }

    // A list adds its tags to those of the file. A firm has one class of permit management, so that alone is replaced.
    private static StableSourceRequest WithTags(StableSourceRequest form, Enterprise? registered, Cells cells, List<string> extraTags)
    {
        const string lead = "排污许可";
        List<string> added = [.. form.Tags ?? [], .. extraTags.Select(word => word[..Math.Min(word.Length, 20)])];
        if (cells.Optional(PermitClassTitle) is { } typed)
        {
            var named = Array.Find(PermitClasses, word => typed.Contains($"{word}管理", StringComparison.Ordinal) || typed == word || typed == $"排污{word}");
            added.Add(named is null ? typed : $"{lead}{named}管理");
        }
        var permitClass = added.FindLast(IsPermitClass);
        return form with { Tags = [.. (registered?.Tags ?? []).Union(added).Where(tag => permitClass is null || tag == permitClass || !IsPermitClass(tag))] };

        static bool IsPermitClass(string tag) => tag.StartsWith(lead, StringComparison.Ordinal) && tag.EndsWith("管理", StringComparison.Ordinal);
    }

    // A list that names only the county, or only the group of industries, does not contradict the township or the class that is registered.
    private static StableSourceRequest KeepFinerCodes(StableSourceRequest form, Enterprise row) =>
        form with
        {
            Division = DivisionPaths.Contains(form.Division, row.Division) ? row.Division : form.Division,
            Industry = row.Industry.StartsWith(form.Industry, StringComparison.Ordinal) ? row.Industry : form.Industry,
        };

    // Reports the values that will be stored; the form's notes give the reasons. An empty cell leaves a registered file unchanged, so nothing is reported for
    // it.
    private void ReportValues(Cells cells, StableSourceRequest form, StableSourceRequest typed, bool isNew)
    {
        (string Title, string? Value)[] texts =
        [
            ("企业名称", form.Name),
            ("统一社会信用代码", form.CreditCode ?? (form.NoCreditCode ? "无代码" : "")),
            ("排污许可证编号", form.PermitNo),
            ("地址", form.Address),
            ("联系电话", form.ContactPhone),
            ("标签", string.Join('、', form.Tags ?? [])),
        ];
        foreach (var (title, value) in texts)
            if (value is not null && (cells.Text(title).Length > 0 || (isNew && value is not ("" or "无代码"))))
                cells.ReportStored(title, value);
        if (isNew)
            cells.ReportFilled("状态", SourceWords.States.First(state => state.Item2 == form.State).Item1);
        if (isNew || typed.Division.Length > 0)
            cells.ReportDivision("区划代码", divisions, form.Division);
        if (typed.Industry.Length > 0 && divisions.Industries.Find(form.Industry) is { } industry)
            cells.ReportMatch("行业代码", typed.Industry == industry.Name ? industry.Name : $"{industry.Code} {industry.Name}");
        ListedSources.ShowConverted(cells, typed.Longitude is null ? Datum.Unknown : typed.Datum, form.Longitude, form.Latitude);
    }

    private bool KeepsCounty(Enterprise row, StableSourceRequest typed, string scope) =>
        divisions.Find(row.Division) is not { Level: "city" }
        && (
            typed.Division.Length == 0
            || (
                divisions.Find(divisions.CodeOf(typed.Division, scope)) is { Level: "city" } city
                && row.Division.StartsWith(city.Code[..4], StringComparison.Ordinal)
            )
        );

    // Refreshes the stations, because they carry the name and the area of their source.
    public Task OnCompleted(CancellationToken ct) => stations.Refresh(ct);

    private Task<AuditRecord?> Register(StableSourceRequest form)
    {
        var enterprise = EnterpriseActions.CreateEnterprise(form, db.Now);
        db.Enterprises.Add(enterprise);
        return Task.FromResult<AuditRecord?>(
            new AuditRecord("source.import", "source", enterprise.Id, $"导入登记企业{enterprise.Name}").Publish(
                new SourceChanged(enterprise.Id, OutletId: null, MonitorId: null)
            )
        );
    }

    private async Task<AuditRecord?> Change(string id, StableSourceRequest form, CancellationToken ct)
    {
        var row = await db.Enterprises.SingleAsync(e => e.Id == id, ct);
        await EnterpriseActions.UpdateEnterprise(row, form, db, move, ct);
        return new AuditRecord("source.edit", "source", id, $"按导入的清单更改企业{row.Name}").Publish(new SourceChanged(id, OutletId: null, MonitorId: null));
    }

    // What the list leaves empty keeps its registered value: a blank cell erases nothing.
    private static StableSourceRequest FillFromRegistered(StableSourceRequest typed, Enterprise row, Cells cells)
    {
        var hasPosition = typed is { Longitude: not null, Latitude: not null };
        return typed with
        {
            Name = typed.Name.Length > 0 ? typed.Name : row.Name,
            CreditCode = typed.CreditCode ?? row.CreditCode,
            NoCreditCode = typed.NoCreditCode || row is { CreditCode: null, CreditCodeUnknown: false },
            LegalName = Or(typed.LegalName, row.LegalName),
            PermitNo = typed.PermitNo ?? row.PermitNo,
            Division = typed.Division.Length > 0 ? typed.Division : row.Division,
            Industry = typed.Industry.Length > 0 ? typed.Industry : row.Industry,
            Kind = typed.Kind ?? row.Kind,
            Address = Or(typed.Address, row.Address),
            LegalRepresentative = Or(typed.LegalRepresentative, row.LegalRepresentative),
            ContactName = Or(typed.ContactName, row.ContactName),
            ContactPhone = string.IsNullOrEmpty(typed.ContactPhone) ? null : typed.ContactPhone,
            Longitude = hasPosition ? typed.Longitude : row.Longitude,
            Latitude = hasPosition ? typed.Latitude : row.Latitude,
            Datum = hasPosition ? typed.Datum : Datum.Cgcs2000,
            CoordinateConfirmed = typed.CoordinateConfirmed || !hasPosition,
            State = cells.Text("状态").Length > 0 ? typed.State : row.State,
            Note = Or(typed.Note, row.Note),
        };

        static string Or(string? typed, string registered) => string.IsNullOrEmpty(typed) ? registered : typed;
    }

    private List<CellChange> ListChanges(Enterprise row, StableSourceRequest form, IReadOnlyList<TemplateColumn> columns)
    {
        (string Title, string From, string To)[] pairs =
        [
            ("企业名称", row.Name, form.Name),
            ("统一社会信用代码", Code(row.CreditCode, !row.CreditCodeUnknown), Code(form.CreditCode, form.NoCreditCode)),
            (LegalNameTitle, row.LegalName, form.LegalName ?? ""),
            ("排污许可证编号", row.PermitNo ?? "", form.PermitNo ?? ""),
            ("区划代码", divisions.NameOf(row.Division), divisions.NameOf(form.Division)),
            ("行业代码", divisions.IndustryName(row.Industry), divisions.IndustryName(form.Industry)),
            ("地址", row.Address, form.Address ?? ""),
            ("法定代表人", row.LegalRepresentative, form.LegalRepresentative ?? ""),
            ("联系人", row.ContactName, form.ContactName ?? ""),
            ("联系电话", row.ContactPhone, form.ContactPhone ?? row.ContactPhone),
            ("经度", Degrees(row.Longitude), Degrees(form.Longitude)),
            ("纬度", Degrees(row.Latitude), Degrees(form.Latitude)),
            ("状态", Word(row.State), Word(form.State)),
            ("标签", string.Join('、', row.Tags), string.Join('、', form.Tags ?? [])),
            (KindTitle, KindName(row.Kind), KindName(form.Kind ?? row.Kind)),
            ("备注", row.Note, form.Note ?? ""),
        ];
        return
        [
            .. columns
                .Select((column, at) => (At: at, Pair: pairs.FirstOrDefault(pair => pair.Title == column.Title)))
                .Where(each => each.Pair.Title is not null && each.Pair.From != each.Pair.To)
                .Select(each => new CellChange(each.At, each.Pair.From, each.Pair.To)),
        ];

        static string Code(string? code, bool none) => code ?? (none ? "无代码" : "");

        static string Degrees(double? value) => value?.ToString("0.######", System.Globalization.CultureInfo.InvariantCulture) ?? "";

        string KindName(string code) => law.Now.Sources.FirstOrDefault(kind => kind.Code == code)?.Name ?? code;

        static string Word(EnterpriseState state) => SourceWords.States.First(s => s.Item2 == state).Item1;
    }

    private IReadOnlyList<(string, string?)> Kinds => [.. law.Now.Sources.Select(kind => (kind.Name, (string?)kind.Code))];

    private StableSourceRequest Read(Cells cells) =>
        new(
            cells.Text("企业名称"),
            cells.Optional("统一社会信用代码") is not "无代码" and var code ? code : null,
            cells.Flag("无代码") || cells.Text("统一社会信用代码") == "无代码",
            cells.Optional("排污许可证编号"),
            cells.ReadDivision("区划代码", divisions, db.Caller.Division),
            cells.Text("行业代码"),
            cells.Text("地址"),
            cells.Text("法定代表人"),
            cells.Text("联系人"),
            cells.Text("联系电话"),
            cells.Degrees("经度"),
            cells.Degrees("纬度"),
            cells.Choice("坐标系", SourceWords.Datums, Datum.Unknown),
            cells.Flag("坐标已核实"),
            cells.Text("标签").Split(['、', ',', '，', ';', '；'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries),
            cells.Choice("状态", SourceWords.States, EnterpriseState.Operating),
            cells.Text("备注"),
            0,
            cells.Choice(KindTitle, Kinds, null),
            cells.Text(LegalNameTitle)
        );

    private IReadOnlyList<string> ListPlaceChoices() => [.. ListOwnDivisions().Select(d => $"{d.Code} {divisions.NameOf(d.Code)}")];

    private IEnumerable<Division> ListOwnDivisions()
    {
        var scope = db.Caller.Division;
        var root = scope.Length == 0 ? null : (divisions.Find(scope) ?? divisions.Find(scope.PadRight(6, '0')))?.Code;
        return Descend(root, scope.Length >= 4);
    }

    private IEnumerable<Division> Descend(string? code, bool withTownships)
    {
        if (code is not null && divisions.Find(code) is { Level: "county" or "township" } self)
            yield return self;
        foreach (var below in divisions.ListChildren(code))
            if (below.Level == "township")
            {
                if (withTownships)
                    yield return below;
            }
            else
                foreach (var one in Descend(below.Code, withTownships))
                    yield return one;
    }
}
