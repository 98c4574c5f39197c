using Qingjian.Matters.Inquiry;
using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Matters.ImportedHistory;

/// <summary>检查台账: one row for each visit. Each row becomes a closed task, because caps, plans and statistics count tasks; the inspection record stays on
/// paper.</summary>
internal sealed partial class ImportPastInspections(PastImportServices office, Workflow<FieldTask> workflow, InquiryLaw law)
    : PastImport<FieldTask>(office, workflow)
{
    private const string Number = "检查编号",
        Target = "检查对象",
        Visited = "检查日期",
        Reason = "检查类型",
        Way = "检查方式",
        Element = "要素",
        Crew = "检查人员",
        Found = "是否发现问题",
        Findings = "检查情况",
        Measures = "处理措施";

    private const string Routine = "日常检查",
        Drawn = "双随机抽查",
        Campaign = "专项行动",
        ByClue = "线索核查",
        Recheck = "整改复查";

    private static readonly (string Reason, string[] Words)[] Reasons =
    [
        (Drawn, ["随机"]),
        (Recheck, ["复查", "回头看", "后督察"]),
        (ByClue, ["线索", "投诉", "举报", "信访", "交办", "转办"]),
        (Campaign, ["专项"]),
        (Routine, ["日常", "例行", "常规", "非现场"]),
    ];

    public override PastKind Kind => PastKind.Inspection;
    public override string Key => "past-inspections";
    public override string Name => "历史检查记录";
    public override string Path => "/tasks";
    protected override string Type => "task";
    protected override (string Key, string Party) Titles => (Number, Target);
    protected override IQueryable<string> ListedNumbers => Db.Tasks.Select(each => each.Number);

    public override Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct) =>
        Task.FromResult<IReadOnlyList<TemplateColumn>>([
            new(Target, "单位全称，或工地、点位的名称。", Required: true, Width: 32)
            {
                Also =
                [
                    "企业名称",
                    "单位名称",
                    "被检查单位",
                    "被检查人",
                    "污染源名称",
                    "检查对象名称",
                    "抽查对象",
                    "抽查对象名称",
                    "被抽查单位",
                    "抽查企业",
                    "抽查企业名称",
                ],
            },
            new(Visited, "现场检查日期。", Required: true, Example: "2026-03-01", Width: 12)
            {
                Also = ["检查时间", "执法时间", "执法日期", "日期", "开始时间", "抽查时间", "抽查日期"],
            },
            new(Number, "原来的任务或笔录编号；不填时，同一对象同一天算一次。", Width: 24) { Also = ["编号", "任务编号", "笔录编号"] },
            .. PastReader.PartyColumns,
            new(Reason, "线索核查和整改复查不计入年度检查频次；不填时计入。", Width: 14)
            {
                Also = ["任务类型", "任务来源", "检查类别", "起因", "抽查类型"],
                Offers = [Routine, Drawn, Campaign, ByClue, Recheck],
            },
            new(Way, "不填默认为现场检查。", Width: 12) { Also = ["执法方式", "监管方式", "检查形式"], Offers = ["现场检查", "非现场检查"] },
            new(Element, "水、大气、固体废物等；不填默认为其他。", Width: 10)
            {
                Also = ["环境要素"],
                Offers = [.. law.Sources(Db.Today).Elements.Select(each => each.Name)],
            },
            new(Crew, "姓名，用顿号隔开。", Example: "张三、李四", Width: 18) { Also = ["执法人员", "检查人", "抽查人员", "执法检查人员"] },
            new(Found, "不填时按检查情况；无法判断的不计入发现率。", Width: 12) { Also = ["是否存在问题", "是否违法", "是否查实"], Offers = Cells.YesNo },
            new(Findings, "检查情况或发现的问题。", Width: 50)
            {
                Also = ["检查结果", "检查结论", "存在问题", "发现问题", "检查内容", "抽查结果", "抽查情况", "抽查检查结果"],
            },
            new(Measures, "当时的处理措施。", Width: 30) { Also = ["处理情况", "处理意见", "整改要求"] },
        ]);

    protected override async Task<Func<Cells, Task<PastRow<FieldTask>>>> CreateRowReader(CancellationToken ct)
    {
        var nativeNumbers = await Db.Tasks.IgnoreQueryFilters().Where(task => task.ImportedOn == null).Select(task => task.Number).ToListAsync(ct);
        var records = await Db.Set<Inspection>().Select(each => new { each.Number, each.Target }).ToListAsync(ct);
        var recorded = records.Select(each => (each.Number, UserInput.NameKey(each.Target))).ToHashSet();
        var (nativeKeys, elements) = (nativeNumbers.Select(PastNumbers.KeyOf).ToHashSet(), law.Sources(Db.Today).Elements);
        return async cells =>
        {
            var (party, day) = (Reader.ReadParty(cells, Target), Reader.ReadDay(cells, Visited, required: true));
            PastReader.NoteUnregistered(cells, Target, party);
            var number = cells.ReadLine(Number, 60);
            if (recorded.Contains((number, UserInput.NameKey(party.Name))))
                cells.MarkKnown(Number, "本系统已经有该笔录。");
            else if (nativeKeys.Contains(PastNumbers.KeyOf(number)))
                cells.AddFault(Number, "本系统已经有该编号的任务，不必导入；如不是同一次检查，请更换编号或留空。");
            var (reason, crew) = (ReadReason(cells), await Reader.ReadOfficers(cells, Crew, party.Division, ct));
            var isOffSite = ReadIsOffSite(cells);
            var element =
                UserInput.MatchChoice(cells.Text(Element), [.. elements.Select(each => each.Name)]) is >= 0 and var at ? elements[at].Code
                : elements.Where(each => each.Name.Length > 1 && UserInput.FindMention(cells.Text(Element), each.Name) >= 0).ToList() is [var named]
                    ? named.Code
                : "other";
            bool? found = cells.AsTyped(Found).Length == 0 || cells.AsTyped(Found) is "/" or "-" or "—" ? null : cells.Flag(Found);
            var (findings, measures) = (
                cells.ReadField<FieldTask>(Findings, nameof(FieldTask.Findings)),
                cells.ReadField<FieldTask>(Measures, nameof(FieldTask.Measures))
            );
            found ??= InferProblemFound(findings);
            if (found is null && findings.Length > 0)
                cells.Note(Found, "从检查情况无法判断是否发现问题，不计入发现率；如需计入，请填写该列。");
            if (cells.Optional(Element) is not null)
                cells.ReportStored(Element, elements.FirstOrDefault(each => each.Code == element)?.Name ?? "其他");
            if (found is { } any && cells.AsTyped(Found).Length == 0)
                cells.ReportStored(Found, any ? "是" : "否", "未填写，按检查情况。");
            var key =
                number.Length > 0 ? PastNumbers.KeyOf(number)
                : day is null || party.Name.Length == 0 ? null
                : $"{day.Value.DayNumber}:{UserInput.NameKey(party.Name + cells.Text(PastReader.Plant))}";
            return new(key, party, day ?? default, async (id, formerNumber) =>
            {
                var (when, target) = (BeijingTime.StartOf(day!.Value), party.Source?.Name ?? party.Name);
                var task = new FieldTask
                {
                    Id = id,
                    Number = await Numbers.AssignNumber(number, "检查", day.Value, party.Division, formerNumber, ct),
                    ThreadId = id,
                    State = TaskState.Closed,
                    ImportedOn = Db.Today,
                    DrawId = reason == Drawn ? ExternalReference.Id : null,
                    CampaignId = reason == Campaign ? ExternalReference.Id : null,
                    ClueId = reason == ByClue ? ExternalReference.Id : null,
                    ProblemId = reason == Recheck ? ExternalReference.Id : null,
                    Title = $"{target}：{reason ?? "现场检查"}（历史导入）",
                    Facts = (reason ?? "未记载") + (isOffSite ? $"（{FieldTask.OffSiteWord}）" : ""),
                    Element = element,
                    EnterpriseId = party.Source?.Id,
                    Target = target,
                    Division = party.Division,
                    Place = party.Source?.Address ?? "未记载",
                    InitiatedBy = "",
                    InitiatedByName = "历史导入",
                    InitiatedUnit = "历史导入",
                    InitiatedAt = when,
                    Crew = crew.ConvertAll(each => new CrewMember(each.Id, each.Name, "", each.Card?.Organisation.ShortName ?? "")),
                    LeadPersonId = crew.ElementAtOrDefault(0)?.Card?.PersonId,
                    SecondPersonId = crew.ElementAtOrDefault(1)?.Card?.PersonId,
                    VisitOn = day,
                    InspectionId = ExternalReference.Id,
                    Found = found,
                    Findings = findings,
                    Measures = measures,
                    FeedbackAt = when,
                    ClosedAt = when,
                };
                return (task, task.Number);
            });
        };
    }

    // Infers from the findings whether a problem was found; null if the text refers to an earlier visit, or says more than that all was in order.
    private static bool? InferProblemFound(string findings)
    {
        var text = UserInput.ToHalfWidth(findings);
        var rest = NothingFound().Replace(text, "");
        return EarlierVisitPattern().IsMatch(text) ? null
            : rest.Length < text.Length ? (SomethingFound().IsMatch(rest) || CaveatPattern().IsMatch(rest) || !SaysNothingElse(text) ? null : false)
            : SomethingFound().IsMatch(text) ? true
            : null;
    }

    private static bool SaysNothingElse(string text) =>
        text.Split([',', ';', '。', '\n'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .All(clause => NothingFound().IsMatch(clause) || NeutralClause().IsMatch(clause));

    [GeneratedRegex("(?:正常(?:生产|运行|营业)?中?|(?:正在|处于)生产(?:状态)?|停产(?:状态)?|齐全|达标(?:排放)?)$|^经?(?:现场)?[检核]?查时?$")]
    private static partial Regex NeutralClause();

    [GeneratedRegex(
        "(?:(?:[暂均]?未|没有?)(?:发现|见)(?:存在|有)?|不存在|[无]|没有)(?:明显|突出)?的?(?:生态)?(?:环[境保])?(?:违法违规|违法|违规|问题|异常)(?:行为|问题|情况|现象)?"
            + "|^(?:检查|情况|一切)?(?:正常|合格|符合要求|符合规定)。?$"
    )]
    private static partial Regex NothingFound();

    [GeneratedRegex("(?<![未没不无否]|没有)(?:(?:发现|存在|有)[^,。;]{0,8}(?:问题|违法|违规)|责令|限期[整改]|立案|涉嫌|不合格|不配合|未按(?:规定|要求))")]
    private static partial Regex SomethingFound();

    [GeneratedRegex("[未不但]|其[他它余]|超标|整改|改正")]
    private static partial Regex CaveatPattern();

    [GeneratedRegex("上次|前期|此前|原有|是否")]
    private static partial Regex EarlierVisitPattern();

    private static bool ReadIsOffSite(Cells cells)
    {
        var way = cells.Text(Way);
        if (OffSitePattern().IsMatch(way) || UserInput.FindMention(cells.Text(Reason), FieldTask.OffSiteWord) >= 0)
        {
            if (way.Length > 0)
                cells.ReportStored(Way, "非现场检查");
            return true;
        }
        if (way.Length > 0 && !way.Contains("现场", StringComparison.Ordinal))
            cells.Note(Way, "无法判断是否为非现场检查，按现场检查统计；如有误，请改为“非现场检查”。");
        return false;
    }

    [GeneratedRegex("^(?!.*(?<!非)现场).*(?:非现场|远程|线上|书面)")]
    private static partial Regex OffSitePattern();

    private static string? ReadReason(Cells cells)
    {
        if (cells.Optional(Reason) is not { } typed)
            return null;
        var reason = Reasons.FirstOrDefault(each => each.Words.Any(word => UserInput.FindMention(typed, word) >= 0)).Reason;
        if (reason is null)
            cells.Note(Reason, "不是列表中的类型，按日常检查计入年度检查频次。");
        cells.ReportStored(Reason, reason ?? "未记载");
        return reason;
    }
}
