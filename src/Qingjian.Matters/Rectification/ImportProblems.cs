using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Matters.Rectification;

/// <summary>问题清单 as inspectorates, media offices and towns send it: a row for each problem.</summary>
internal sealed class ImportProblems(MattersDb db, ISources sources, IDivisions divisions, IUnits units, ListProblem list, Workflow<Problem> workflow)
    : IImportKind
{
    private const string Matter = "问题",
        Source = "来源",
        Target = "对象",
        Division = "区县",
        Place = "地点",
        Found = "发现日期",
        Owner = "责任单位",
        Demand = "整改要求",
        MendBy = "整改期限";

    private static readonly (string, string)[] Titles =
    [
        ("matter", Matter),
        ("target", Target),
        ("division", Division),
        ("place", Place),
        ("foundOn", Found),
        ("owner", Owner),
        ("demand", Demand),
        ("mendBy", MendBy),
    ];

    public static readonly IReadOnlyList<string> SourceNames = [.. Enum.GetValues<ProblemSource>().Select(source => source.InChinese())];
    public static readonly (string, ProblemSource)[] Sources =
    [
        .. Enum.GetValues<ProblemSource>().Select(source => (source.InChinese(), source)),
        ("中央环保督察", ProblemSource.Superior),
        ("中央生态环境保护督察", ProblemSource.Superior),
        ("省级督察", ProblemSource.Superior),
        ("日常检查", ProblemSource.Inspection),
        ("信访举报", ProblemSource.Public),
    ];

    public string Key => "problems";
    public string Name => "问题清单";
    public Permission Duty => Permission.CheckOrders;
    public int Order => 80;
    public ModuleDb Db => db;

    public Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct) =>
        Task.FromResult<IReadOnlyList<TemplateColumn>>([
            new(Matter, "问题所在地点和具体情况。", Required: true, Example: "料场未封闭", Width: 50)
            {
                Also = ["存在问题", "问题描述", "问题内容", "具体问题"],
            },
            new(Source, "发现单位或人员；不填默认为上级督察。", Choices: SourceNames, Width: 12) { Also = ["问题来源", "发现渠道"] },
            new(Owners.EnterpriseTitle, "已登记的企业；不涉及企业的留空，填写对象和区县。", Width: 32) { Also = Owners.EnterpriseHeadings },
            new(Target, "未登记的单位、工地或地点。", Width: 30) { Also = ["问题单位", "点位名称", "点位"] },
            new(Division, "县（市、区）的名称或6位代码。", Width: 14) { Also = ["所在区县", "县区", "行政区", "行政区域", "区划代码", "县（市、区）"] },
            new(Place, "不填时取企业地址。", Width: 30) { Also = ["详细地址", "地址", "位置"] },
            new(Found, "不填默认为导入当天。", Example: "2026-03-01", Width: 12) { Also = ["检查日期", "检查时间", "日期"] },
            new(Owner, "与整改期限同时填写时，导入后即为整改中；不填则另行交办。", Width: 24) { Also = ["整改单位", "牵头单位", "责任主体"] },
            new(Demand, "整改要求。", Width: 40) { Also = ["整改措施", "整改目标"] },
            new(MendBy, "最后一天。", Example: "2026-06-30", Width: 12) { Also = ["整改时限", "完成时限", "完成期限", "整改完成时间"] },
        ]);

    public async Task<CheckRow> Begin(IReadOnlyList<TemplateColumn> columns, bool changes, CancellationToken ct)
    {
        var (owners, book, today, rules) = (await sources.LoadOwners(ct), await units.LoadBook(ct), db.Today, new ProblemRules(db, divisions).All);
        var stored = await db.Set<Problem>()
            .Select(each => new
            {
                each.EnterpriseId,
                each.Division,
                each.Target,
                each.Matter,
                each.Number,
                each.FoundOn,
                Open = each.State != ProblemState.Closed && each.State != ProblemState.Withdrawn,
            })
            .ToListAsync(ct);
        var storedByKey = stored.ToLookup(each => KeyOf(each.Target, each.Matter));
        var placeByKey = new Dictionary<string, string>();
        var duplicateFinder = new KnownMatters(
            stored.Where(each => each.Open).Select(each => (each.Number, new EnteredMatter(each.EnterpriseId, each.Division, each.Target, each.Matter)))
        );
        return row =>
        {
            var cells = new Cells(columns, row);
            var (matter, source, found) = (cells.Text(Matter), cells.Choice(Source, Sources, ProblemSource.Superior), cells.Day(Found) ?? today);
            var namesEnterprise = cells.Text(Owners.EnterpriseTitle).Length > 0;
            var firm = namesEnterprise ? owners.FindEnterprise(cells) : null;
            var division = firm?.Division ?? cells.ReadDivision(Division, divisions, db.Caller.Division);
            var (owner, due) = (cells.Optional(Owner), cells.Deadline(MendBy, cells.Day(Found)));
            var entry = new ProblemRules.Entry(namesEnterprise ? null : cells.Text(Target), division, matter, cells.Text(Place), cells.Day(Found));
            var refusals = rules.ListRefusals(entry with { Order = (owner, cells.Text(Demand), due) });
            cells.AddFault(refusals, Titles);
            if (owner is null != due is null)
                cells.AddFault(owner is null ? Owner : MendBy, "责任单位和整改期限须同时填写。");
            if (due < today && refusals.Count == 0)
                cells.Note(MendBy, "期限已过，导入后会建议督办。");
            var unit = book.Find(owner, division);
            if (unit is not null && unit.Name != owner)
                cells.Note(Owner, $"归入名录中的“{unit.Name}”名下。");
            var key = KeyOf(firm?.Name ?? cells.Text(Target), matter);
            // The same problem may be found again once it is closed, but not on the same day.
            if (storedByKey[key].FirstOrDefault(each => each.Open || (each.FoundOn == found && cells.Optional(Found) is not null)) is { } listed)
                cells.MarkKnown(Matter, $"已在清单上：{listed.Number}。");
            else if (matter.Length > 0 && !placeByKey.TryAdd(key, row.DescribePlace()))
                cells.AddFault(Matter, $"已在清单上：{placeByKey[key]}。");
            else if (duplicateFinder.Note(row.DescribePlace(), new(firm?.Id, division, firm?.Name ?? cells.Text(Target), matter)) is { } similarProblem)
                cells.Note(Matter, $"可能与{similarProblem}为同一问题；如确属重复，请删去该行。");
            cells.ReportFilled(Source, source.InChinese());
            cells.ReportFilled(Found, found, "未填写，取导入当天。");
            var place = cells.Optional(Place) ?? firm?.Address ?? divisions.NameOf(division);
            cells.ReportFilled(Place, place, firm is null ? "未填写，取区县。" : "未填写，取企业地址。", byDefault: true);
            cells.ReportFilled(Source, source.InChinese());
            cells.ReportFilled(Found, found, "未填写，取今天。");
            if (firm is not null && cells.Optional(Division) is not null)
                cells.ReportDivision(Division, divisions, division, "按企业档案。");
            return ValueTask.FromResult(cells.ToCheckedRow(new Dictionary<string, string>(), async () =>
                {
                    var problem = await list.Make(new(source, division, firm?.Id, firm?.Name ?? cells.Text(Target), place, matter, found), ct);
                    if (owner is not null)
                    {
                        problem.HandTo(owner, unit);
                        (problem.Demand, problem.MendBy, problem.State) = (cells.Optional(Demand), due, ProblemState.Assigned);
                        problem.AssignedIn = db.Caller.DivisionCode;
                    }
                    workflow.AddNew(problem, "list", owner is null ? "列入问题清单" : $"列入问题清单，交办{owner}");
                    return null;
                }));
        };
    }

    private static string KeyOf(string target, string matter) => $"{UserInput.NameKey(target)}\n{UserInput.NameKey(matter)}";
}
