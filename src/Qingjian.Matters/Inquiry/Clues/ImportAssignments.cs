using Qingjian.Platform.Messaging.Upward;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>Imports the clues, 督办单 and tasks that a superior's system pushes as a table. Each becomes a clue that stores the original number and the deadline
/// for the answer.</summary>
internal sealed partial class ImportAssignments(
    MattersDb db,
    ISources sources,
    IDivisions divisions,
    InquiryLaw law,
    ClueRules rules,
    EnterClue entry,
    Workflow<Clue> workflow,
    IWorkingDays workingDays,
    LiveSignals live
) : IImportKind
{
    private const string Number = "交办编号",
        From = "交办单位",
        Kind = "交办类别",
        Target = "对象",
        Code = "统一社会信用代码",
        Division = "区县",
        Place = "地点",
        Element = "环境要素",
        Content = "交办事项",
        Received = "交办日期",
        Due = "反馈期限";

    private static readonly Dictionary<string, string> Titles = [];

    public string Key => "assignments";
    public string Name => "上级交办";
    public Permission Duty => Permission.TriageClues;
    public int Order => 80;
    public ModuleDb Db => db;

    private List<(string, string)> Elements =>
        [
            .. law.Sources(db.Today).Elements.Select(each => (each.Name, each.Code)),
            ("废水", "water"),
            ("涉水", "water"),
            ("废气", "air"),
            ("涉气", "air"),
            ("气", "air"),
            ("固废", "solid"),
            ("危废", "solid"),
        ];

    public Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct) =>
        Task.FromResult<IReadOnlyList<TemplateColumn>>([
            new(Number, "上级编号；同一编号的同一对象只登记一次。", Required: true, Example: "DB2026120001", Width: 22)
            {
                Also = ["线索编号", "督办单编号", "督办单号", "督办编号", "任务编号", "推送编号", "问题编号", "编号"],
            },
            new(From, "如表中没有，可在页面上统一填写。", Required: true, Width: 24)
            {
                Also = ["推送单位", "下发单位", "督办单位", "派发单位", "来源单位", "来源"],
            },
            new(Kind, "线索、督办单、任务等，记在事项的前面。", Width: 12) { Also = ["线索类型", "督办类型", "任务类型", "问题类型", "类别", "类型"] },
            new(Target, "企业名称，或被反映的地点。", Required: true, Width: 30)
            {
                Also = ["企业名称", "单位名称", "污染源名称", "排污单位", "检查对象", "任务对象"],
            },
            new(Code, "如有，据此匹配企业。", Width: 22) { Also = ["信用代码", "社会信用代码"] },
            new(Division, "仅未登记的对象需填写：县（市、区）的名称或6位代码。", Width: 14)
            {
                Also = ["所在区县", "所属区县", "县区", "行政区", "县（市、区）"],
            },
            new(Place, "不填时按企业的地址，或仅记录区县。", Width: 30) { Also = ["地址", "详细地址", "企业地址"] },
            new(Element, "不填默认为其他。", Choices: [.. law.Sources(db.Today).Elements.Select(each => each.Name)], Width: 10) { Also = ["要素", "污染类型"] },
            new(Content, "需核查或办理的事项。", Required: true, Width: 60)
            {
                Also = ["线索内容", "线索描述", "问题描述", "督办内容", "督办事项", "任务内容", "任务要求", "交办内容", "异常情况", "内容"],
            },
            new(Received, "立案期限从这天起算；不填默认为导入当天。", Example: "2026-12-01", Width: 14)
            {
                Also = ["推送时间", "推送日期", "下发时间", "下发日期", "督办时间", "交办时间", "派发时间", "签收日期"],
            },
            new(Due, "上级要求的反馈截止日期。", Example: "2026-12-08", Width: 14)
            {
                Also = ["反馈时限", "办理期限", "办理时限", "截止时间", "截止日期", "完成时限", "答复期限"],
            },
        ]);

    public async Task<CheckRow> Begin(IReadOnlyList<TemplateColumn> columns, bool changes, CancellationToken ct)
    {
        var (owners, elements) = (await sources.LoadOwners(ct), Elements);
        var stored = await db
            .Clues.EvenWithheld()
            .Where(clue => clue.SourceCode == Clue.FromAbove && clue.SentNumber != null)
            .Select(clue => new
            {
                clue.SentNumber,
                clue.SentBy,
                clue.Target,
                clue.Content,
                clue.Number,
                clue.AnswerBy,
            })
            .ToListAsync(ct);
        var (cluesByNumber, placeByKey) = (stored.ToLookup(clue => UserInput.NameKey(clue.SentNumber!)), new Dictionary<(string, string), string>());
        return row =>
        {
            var cells = new Cells(columns, row);
            var (number, from) = (cells.RequireLine(Number, 60), cells.RequireLine(From, 60));
            var firm = FindFirm(cells, owners);
            var (target, received) = (firm?.Name ?? cells.Text(Target), ReadDay(cells, Received) ?? db.Today);
            var due = ReadDueDay(cells, received);
            var content = (cells.Optional(Kind), cells.Text(Content)) is ({ } kind, { Length: > 0 } text) ? $"{kind}：{text}" : cells.Text(Content);
            // One order may name several firms. The sender is typed anew for each file, and the firm may have been corrected since.
            var (sameNumber, key) = (cluesByNumber[UserInput.NameKey(number)], (UserInput.NameKey(number), UserInput.NameKey(target)));
            var existingClue = sameNumber.FirstOrDefault(clue => UserInput.NameKey(clue.Target) == key.Item2)
                ?? (
                    sameNumber.ToList() is [var only] && only.SentBy == from && only.Content == content && !placeByKey.Keys.Any(each => each.Item1 == key.Item1)
                        ? only
                        : null
                );
            if (number.Length > 0 && !placeByKey.TryAdd(key, row.DescribePlace()) && existingClue is null)
                cells.AddFault(Number, $"与{placeByKey[key]}的编号和对象相同。");
            else if (existingClue is not null && due is not null && due != existingClue.AnswerBy)
                cells.AddFault(Due, $"已经登记为{existingClue.Number}，但反馈期限与登记的不同。请在该线索上点击“登记来函”更正。");
            else if (existingClue is not null)
                cells.MarkKnown(Number, $"已经登记为{existingClue.Number}。");
            var ownCounty = db.Caller.Division.Length >= 6 && cells.Optional(Division) is null;
            var division = firm?.Division ?? (ownCounty ? db.Caller.DivisionCode : cells.ReadDivision(Division, divisions, db.Caller.Division));
            if (division.Length == 0)
                cells.AddFault(Division, "该对象未登记，请填写其所在的区县。");
            cells.ReportFilled(Received, db.Today, "未填写，从导入当天起算。");
            if (due < received)
                cells.AddFault(Due, "反馈期限早于交办日期，请核对。");
            else if (due < db.Today)
                cells.Note(Due, "期限已过，导入后显示为逾期。");
            var newClue = new NewClue
            {
                SourceCode = Clue.FromAbove,
                FoundAt = BeijingTime.StartOf(received),
                EnterpriseId = firm?.Id,
                Target = target,
                Division = division,
                Place = cells.Optional(Place) ?? (firm is null ? divisions.Find(division)?.Name ?? target : RaisedClues.DescribePlace(firm, outlet: null)),
                Element = cells.Choice(Element, elements, "other"),
                Content = content,
            };
            cells.AddFault(
                rules.BuildRules(db.Now).ListRefusals(newClue),
                ("foundAt", Received),
                ("content", Content),
                ("target", Target),
                ("place", Place),
                ("division", Division)
            );
            return ValueTask.FromResult(cells.ToCheckedRow(Titles, async () =>
                {
                    var clue = await entry.Make(newClue, ct);
                    (clue.SentBy, clue.SentNumber, clue.SentReceivedOn, clue.AnswerBy) = (from, number, received, due);
                    workflow.AddNew(clue, "register", $"登记线索，来源：{from}交办，{number}");
                    return null;
                }));
        };
    }

    public Task OnCompleted(CancellationToken ct)
    {
        live.Raise("clues");
        live.Raise("inbox");
        return Task.CompletedTask;
    }

    // A pushed row is often about a firm that is not in the register, or about no firm at all.
    private static SourceEnterprise? FindFirm(Cells cells, Owners owners)
    {
        if (new[] { Code, Target }.Any(title => cells.Optional(title) is { } text && owners.FindByText(text).Count > 0))
            return owners.FindEnterprise(cells, Code, Target);
        if (owners.AskAboutSimilar(cells, Target, cells.Text(Code)) is { } similar)
            return similar;
        if (cells.Optional(Target) is not null)
            cells.Note(Target, "档案中没有该对象，按表中的名称登记；如为已登记企业，导入后可以在线索上更正。");
        return null;
    }

    // A sender also writes 1月20日前, or 5个工作日内.
    private DateOnly? ReadDueDay(Cells cells, DateOnly received)
    {
        var text = UserInput.ToHalfWidth(cells.Text(Due));
        DateOnly? due = WithinDaysPattern().Match(text) is { Success: true } term
            ? int.Parse(term.Groups["count"].Value, CultureInfo.InvariantCulture) is var count && term.Groups["working"].Success
                ? workingDays.After(received, count)
                : received.AddDays(count)
            : BeforeDayPattern().Match(text) is { Success: true } day
            && DateOnly.TryParse(
                $"{(day.Groups["year"].Success ? day.Groups["year"].Value : received.Year)}-{day.Groups["month"]}-{day.Groups["day"]}",
                CultureInfo.InvariantCulture,
                out var read
            )
                ? read < received && !day.Groups["year"].Success
                    ? read.AddYears(1)
                    : read
                : null;
        if (due is null)
            return ReadDay(cells, Due);
        cells.Note(Due, $"自交办日期起算，记为{BeijingTime.InChinese(due.Value)}。");
        return due;
    }

    [GeneratedRegex("^(?<count>[1-9][0-9]?)(?:(?<working>个?工作日)|日|天)以?内$")]
    private static partial Regex WithinDaysPattern();

    [GeneratedRegex("^(?:(?<year>20[0-9]{2})年)?(?<month>[0-9]{1,2})月(?<day>[0-9]{1,2})日[之以]?前$")]
    private static partial Regex BeforeDayPattern();

    private static DateOnly? ReadDay(Cells cells, string title) =>
        !UserInput.HasTimeOfDay(cells.Text(title)) ? cells.Day(title)
        : cells.Moment(title) is { } clock ? DateOnly.FromDateTime(clock)
        : null;
}
