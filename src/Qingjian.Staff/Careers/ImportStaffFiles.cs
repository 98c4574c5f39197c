using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Staff.Careers;

/// <summary>Imports a roster with one person in each row. It fills in the files of registered people but registers nobody, which is the security
/// administrator's task.</summary>
internal sealed class ImportStaffFiles(StaffDb db, IPersonnel personnel, LiveSignals live) : IImportKind
{
    private const string Person = "姓名",
        Unit = "单位",
        Tenure = "编制",
        Work = "从事",
        Education = "学历",
        Field = "专业类别",
        Major = "专业",
        Year = "开始一线执法的年份";

    private static readonly (string, StaffTenure?)[] Tenures =
    [
        .. ListChoices<StaffTenure>(),
        .. ListSynonyms(StaffTenure.Established, "行政编制", "事业编制", "参公", "公务员"),
        .. ListSynonyms(StaffTenure.Contracted, "非在编", "不在编", "聘用", "合同制", "劳务派遣"),
    ];

    private static readonly (string, StaffWork?)[] Works =
    [
        .. ListChoices<StaffWork>(),
        .. ListSynonyms(StaffWork.Enforcement, "执法", "一线执法", "环境执法", "行政执法", "环境监察"),
    ];

    private static readonly (string, Schooling?)[] Schoolings =
    [
        .. ListChoices<Schooling>(),
        .. ListSynonyms(Schooling.School, "中专", "初中"),
        .. ListSynonyms(Schooling.College, "专科", "大学专科"),
        .. ListSynonyms(Schooling.Bachelor, "大学", "大学本科"),
        .. ListSynonyms(Schooling.Graduate, "硕士", "博士", "硕士研究生", "博士研究生"),
    ];

    public string Key => "staff-files";
    public string Name => "人员档案";
    public Permission Duty => Permission.KeepStaffFiles;
    public int Order => 94;
    public ModuleDb Db => db;

    public async Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct) =>
        [
            new(Person, "须已在人员名录中登记。", Required: true, Width: 12) { Also = ["人员姓名"] },
            new(Unit, "全称或简称；没有重名的可以不填。", Choices: [.. (await personnel.ListEmployers(ct)).Select(each => each.Card.ShortName)])
            {
                Also = ["所在单位", "工作单位", "单位名称"],
            },
            new(Tenure, "新建档案必须填写。", Choices: Cells.Words(ListChoices<StaffTenure>()), Width: 10) { Also = ["编制性质", "编制类型", "人员性质"] },
            new(Work, "新建档案必须填写。", Choices: Cells.Words(ListChoices<StaffWork>()), Width: 12) { Also = ["从事工作", "岗位类别"] },
            new(Education, "不详可留空。", Choices: Cells.Words(ListChoices<Schooling>()), Width: 12) { Also = ["最高学历", "文化程度"] },
            new(Field, "不详可留空。", Choices: Cells.Words(ListChoices<MajorField>()), Width: 12),
            new(Major, "毕业证书上的名称。", Example: "环境工程") { Also = ["所学专业"] },
            new(Year, "四位数的年份。", Example: "2018", Width: 20) { Also = ["开始一线执法"] },
        ];

    public async Task<CheckRow> Begin(IReadOnlyList<TemplateColumn> columns, bool changes, CancellationToken ct)
    {
        var people = (await personnel.ListPresent(ct)).ToLookup(each => UserInput.NameKey(each.Name));
        var units = (await personnel.ListEmployers(ct)).ToDictionary(each => each.Card.Id, each => each.Card.Name);
        var files = await db.StaffFiles.AsNoTracking().ToDictionaryAsync(each => each.Id, ct);
        var (seen, today) = (new Dictionary<string, string>(), db.Today);
        return row =>
        {
            // The list's export writes 未登记 for an empty cell.
            var cells = new Cells(columns, row with { Cells = [.. row.Cells.Select(text => text == "未登记" ? "" : text)] });
            var person = FindPerson(cells, people, units);
            if (person is not null && !seen.TryAdd(person.Id, row.DescribePlace()))
                cells.AddFault(Person, $"{seen[person.Id]}已有此人。");
            var stored = files.GetValueOrDefault(person?.Id ?? "");
            if (person is not null && stored is null && columns.Skip(2).All(column => cells.Optional(column.Title) is null))
                cells.MarkKnown(Person, "该行只有姓名和单位，没有要登记的内容。");
            var file = ReadFile(cells, person?.Id ?? "", stored);
            if (cells.Optional(Year) is not null)
                cells.ReportStored(Year, $"{file.FrontLineYear}");
            if (StaffFile.CheckFrontLineYear(file.FrontLineYear, today) is { } yearFault)
                cells.AddFault(Year, yearFault.Message);
            var differences = stored is null ? null : ListDifferences(stored, file, columns);
            if (differences is { Count: > 0 } && !changes && cells.IsGood)
                cells.AddFault(Person, "已经建档，内容不同；如需按文件更改，请勾选“更改已登记的内容”。");
            return ValueTask.FromResult(cells.ToCheckedRow(new Dictionary<string, string>(), SaveFile) with { Changes = differences });

            Task<AuditRecord?> SaveFile()
            {
                db.Entry(file).State = stored is null ? EntityState.Added : EntityState.Modified;
                var title = $"导入{person!.Name}的编制和学历：{file.Tenure.InChinese()}，{file.Work.InChinese()}";
                return Task.FromResult<AuditRecord?>(new AuditRecord("staff-file.import", "person", person.Id, title));
            }
        };
    }

    public Task OnCompleted(CancellationToken ct)
    {
        live.Raise("people");
        return Task.CompletedTask;
    }

    private static Employee? FindPerson(Cells cells, ILookup<string, Employee> people, Dictionary<string, string> units)
    {
        var unit = UserInput.NameKey(cells.Text(Unit));
        var found = people[UserInput.NameKey(cells.Text(Person))]
            .Where(each =>
                unit.Length == 0 || unit == UserInput.NameKey(each.Organisation) || unit == UserInput.NameKey(units.GetValueOrDefault(each.OrganisationId, ""))
            )
            .ToList();
        if (found.Count > 1)
            return cells.AskWhich(
                Person,
                found,
                each => $"{each.Name}（{each.Organisation}）",
                "有重名的人员。",
                "有重名的人员，请填写单位；如在同一单位重名，请在其档案中填写。"
            );
        if (found is [var only])
            cells.ReportFilled(Unit, only.Organisation, "未填写，取人员名录中的单位。");
        else
            cells.AddFault(Person, "人员名录中没有此人，或不在该单位；请核对，新进人员请安全管理员先行登记。");
        return found.Count == 1 ? found[0] : null;
    }

    // A blank cell keeps the stored value.
    private static StaffFile ReadFile(Cells cells, string id, StaffFile? stored) =>
        new()
        {
            Id = id,
            Tenure = ReadRequiredChoice(cells, Tenure, Tenures, stored?.Tenure),
            Work = ReadRequiredChoice(cells, Work, Works, stored?.Work),
            Schooling = cells.Choice(Education, Schoolings, stored?.Schooling),
            MajorField = cells.Choice(Field, ListChoices<MajorField>(), stored?.MajorField),
            Major = cells.ReadLine(Major, 50, stored?.Major),
            FrontLineYear = ReadYear(cells) ?? stored?.FrontLineYear,
            Version = stored?.Version ?? 0,
        };

    private static T ReadRequiredChoice<T>(Cells cells, string title, (string, T?)[] choices, T? stored)
        where T : struct, Enum
    {
        if (stored is null && cells.Optional(title) is null)
            cells.AddFault(title, $"新建档案请填写{title}。");
        return cells.Choice(title, choices, stored).GetValueOrDefault();
    }

    // Rosters say 2018年, 2018.07, 201807 or a whole day.
    private static int? ReadYear(Cells cells) =>
        UserInput.ToHalfWidth(cells.Text(Year)) is [_, _, _, _] or [_, _, _, _, '0' or '1', _] or [_, _, _, _, '年' or '.' or '-' or '/', ..]
        && int.TryParse(UserInput.ToHalfWidth(cells.Text(Year)).AsSpan(0, 4), NumberStyles.None, CultureInfo.InvariantCulture, out var year)
            ? year
            : cells.Day(Year)?.Year;

    private static List<CellChange> ListDifferences(StaffFile stored, StaffFile file, IReadOnlyList<TemplateColumn> columns)
    {
        var titles = columns.Select(column => column.Title).ToList();
        return
        [
            .. FormatCells(stored)
                .Zip(FormatCells(file), (from, to) => new CellChange(titles.IndexOf(from.Title), from.Text, to.Text))
                .Where(c => c.From != c.To),
        ];

        static (string Title, string Text)[] FormatCells(StaffFile one) =>
            [
                (Tenure, one.Tenure.InChinese()),
                (Work, one.Work.InChinese()),
                (Education, one.Schooling?.InChinese() ?? ""),
                (Field, one.MajorField?.InChinese() ?? ""),
                (Major, one.Major),
                (Year, $"{one.FrontLineYear}"),
            ];
    }

    private static (string, T?)[] ListChoices<T>()
        where T : struct, Enum => [.. Enum.GetValues<T>().Select(value => (value.InChinese(), (T?)value))];

    private static IEnumerable<(string, T?)> ListSynonyms<T>(T value, params string[] words)
        where T : struct, Enum => words.Select(word => (word, (T?)value));
}
