using Qingjian.Judgement;
using Qingjian.Judgement.Rules;
using Qingjian.Platform.Core.Law;

namespace Qingjian.Monitoring.Judging.Rules;

/// <summary>The law files with their trust, their text, and their confirmation by the legal desk.</summary>
internal static class RuleEndpoints
{
    internal sealed record RuleRow(
        string Digest,
        string Path,
        string Kind,
        string KindWord,
        string Title,
        string Issuer,
        string Document,
        string Clause,
        DateOnly InForceFrom,
        DateOnly? InForceUntil,
        Trust Trust,
        string State,
        string? ConfirmedBy,
        string? ConfirmedPost,
        DateTimeOffset? ConfirmedAt,
        string? ConfirmedSource,
        string? ConfirmedNote,
        int Edition,
        LawStanding Standing,
        Provenance Provenance
    );

    /// <param name="KindWord">Kind of file, in Chinese as the rows have it.</param>
    internal sealed record Filter(
        string? KindWord = null,
        EnumParameter<LawStanding>? Standing = null,
        EnumParameter<Trust>? Trust = null,
        EnumParameter<Provenance>? Provenance = null
    );

    internal sealed record RuleFile(RuleRow Rule, string Origin, string? Note, string Text)
    {
        /// <summary>Of a standard: what is known to have changed since this version, in Chinese.</summary>
        public string? Changed { get; init; }

        /// <summary>What a later check found of its trust, with the day, in Chinese.</summary>
        public string? Checked { get; init; }
    }

    internal sealed record Confirmation(
        [FormField("对照的文件", MaxLength = 500, Code = "source-missing", Example = "例如：生态环境部公布的标准文本")] string Source,
        [FormField(
            "核对的内容和结论",
            MaxLength = FormFieldAttribute.Paragraphs,
            Code = "note-missing",
            Example = "例如：逐项核对表4各污染物限值和基准氧含量，与原文一致"
        )]
            string Note
    );

    private static readonly ListDefinition<RuleRow, RuleRow> Definition = new("规则确认", Permission.SignedIn, ("rule.export", "list", "rules"), List)
    {
        Topic = "rules",
        OnlyDeclaredSortKeys = true,
        SortKeys =
        {
            ["title"] = row => row.Title,
            ["kindWord"] = row => row.KindWord,
            ["document"] = row => row.Document,
            ["inForceFrom"] = row => row.InForceFrom,
            ["confirmedAt"] = row => row.ConfirmedAt ?? DateTimeOffset.MinValue,
        },
        ["title"] = new("规则", 31),
        ["state"] = new(
            "状态",
            row =>
                row.State switch
                {
                    "waiting" => new ColouredLabel("待确认", Tone.Bad),
                    "confirmed" => new ColouredLabel("已确认", Tone.Good),
                    _ => new ColouredLabel("不需确认"),
                },
            14
        )
        {
            FormatAs = CellKind.State,
        },
        ["kindWord"] = new("种类", 15),
        ["edition"] = new("版次", 10),
        ["standing"] = new("效力") { FormatAs = CellKind.State },
        ["issuer"] = new("发布机关", 20),
        ["document"] = new("文号、标准号", 23),
        ["clause"] = new("条款", 20),
        ["inForceFrom"] = new("施行日期"),
        ["inForceUntil"] = new("失效日期"),
        ["trust"] = new("可信度", row => row.Provenance.InChinese(), 17) { FormatAs = CellKind.State },
        ["confirmedBy"] = new("确认人", 14) { EmptyText = "未确认" },
        ["confirmedAt"] = new("确认时间") { EmptyText = "未确认" },
        ["confirmedSource"] = new("核对所用原文", 34),
        ["confirmedNote"] = new("核对结论", 40),
        ["digest"] = new("校验值（SHA-256）", 66),
    };

    public static void Map(IEndpointRouteBuilder app)
    {
        var rules = app.MapGroup("/api/rules").WithTags("rules");
        Definition.Map<Filter>(rules);
        rules
            .MapGet("/kinds", (Rulebook book, CallerContext caller) =>
                TypedResults.Ok(book.Rules.Where(caller.Current.CanRead).Select(rule => KindWord(rule.Kind)).Distinct().ToList())
            )
            .Requires(Permission.SignedIn)
            .WithSummary("规则的种类");
        ListOwnRules.Map(rules);
        rules.MapGet("/needed", ListNeeded).Requires(Permission.ReadSettings).WithSummary("第一件超标案件需要确认的规则");
        rules.MapGet("/checked", GetLastCheck).Requires(Permission.SignedIn).WithSummary("法规核对到哪一天，已知缺少什么");
        rules.MapGet("/area", CheckArea).Requires(Permission.ReadSettings).WithSummary("当前岗位的管辖范围能否导入和施行规则");
        rules.MapGet("/uploaded", ListUploaded).Requires(Permission.ReadSettings).WithSummary("本单位用表格导入的规则");
        rules.MapGet("/{digest}", Read).Requires(Permission.SignedIn).WithSummary("规则详情");
        rules.MapPost("/{digest}/confirm", Confirm).Requires(Permission.ConfirmRules).WithSummary("法制确认规则");
    }

    // Does its own paging, because its counts name only the states that occur.
    private static async Task<Page<RuleRow>> List(
        ListQuery query,
        Filter filter,
        MonitoringDb db,
        Rulebook book,
        RuleConfirmations confirmations,
        CancellationToken ct
    )
    {
        var rows = FilterRows(query, filter, db, book, await confirmations.LoadAll(ct));
        return FilterByState(rows, query).ToPage(query, rows.CountBy(row => row.State).ToDictionary());
    }

    private static Outcome<LawCheck> GetLastCheck(Rulebook book) => book.LastCheck is { } check ? check : Refusal.NotFound;

    private static async Task<Ok<List<RuleRow>>> ListNeeded(
        MonitoringDb db,
        Rulebook book,
        NeededRules needed,
        RuleConfirmations confirmations,
        CancellationToken ct
    )
    {
        var (confirmedByDigest, editions) = (await confirmations.LoadAll(ct), CreateEditions(db, book));
        return TypedResults.Ok((await needed.ListAll(ct)).Select(rule => Row(rule, confirmedByDigest, editions)).ToList());
    }

    private static async Task<Ok<Drafts.RuleArea.Answer>> CheckArea(Drafts.RuleArea area, CancellationToken ct) =>
        TypedResults.Ok(new Drafts.RuleArea.Answer((await area.CheckCovered(ct))?.Message));

    private static async Task<Ok<List<RuleRow>>> ListUploaded(MonitoringDb db, Rulebook book, RuleConfirmations confirmations, CancellationToken ct)
    {
        var (confirmedByDigest, editions) = (await confirmations.LoadAll(ct), CreateEditions(db, book));
        return TypedResults.Ok(book.Rules.Where(rule => OwnLaw.IsUploaded(rule.Path)).Select(rule => Row(rule, confirmedByDigest, editions)).ToList());
    }

    private static List<RuleRow> FilterRows(
        ListQuery query,
        Filter filter,
        MonitoringDb db,
        Rulebook book,
        IReadOnlyDictionary<string, RuleConfirmation> confirmedByDigest
    )
    {
        var editions = CreateEditions(db, book);
        var rows = book
            .Rules.Where(db.Caller.CanRead)
            .Select(rule => Row(rule, confirmedByDigest, editions))
            .Where(row => string.IsNullOrEmpty(filter.KindWord) || row.KindWord == filter.KindWord)
            .Where(row => filter.Trust is not { Value: var trust } || row.Trust == trust)
            .Where(row => filter.Provenance is not { Value: var provenance } || row.Provenance == provenance)
            .Where(row => filter.Standing is not { Value: var standing } || row.Standing == standing);
        if (query.Text is { } text)
            rows = rows.Where(row =>
                row.Title.Contains(text, StringComparison.OrdinalIgnoreCase)
                || row.Document.Contains(text, StringComparison.OrdinalIgnoreCase)
                || row.KindWord.Contains(text, StringComparison.Ordinal)
            );
        if (Definition.SortKeys.ContainsKey(query.Sort?.TrimStart('-') ?? ""))
            return [.. rows.AsQueryable().Sorted(query, Definition.SortKeys)];
        // What waits for the legal desk stands on top.
        return [.. rows.OrderByDescending(row => row.State == "waiting").ThenBy(row => row.Path, StringComparer.Ordinal)];
    }

    private static List<RuleRow> FilterByState(List<RuleRow> rows, ListQuery query) =>
        string.IsNullOrEmpty(query.State) ? rows : [.. rows.Where(row => row.State == query.State)];

    private static async Task<Outcome<RuleFile>> Read(
        string digest,
        MonitoringDb db,
        Rulebook book,
        LawInForce law,
        RuleConfirmations confirmations,
        CancellationToken ct
    ) =>
        book.Find(digest) is { } rule && db.Caller.CanRead(rule)
            ? new RuleFile(Row(rule, await confirmations.LoadAll(ct), CreateEditions(db, book)), rule.Origin, rule.Note, law.TextOf(rule))
            {
                Changed = book.DescribeChanges(rule),
                Checked = rule.Checked,
            }
            : Refusal.NotFound;

    private static async Task<Outcome<RuleRow>> Confirm(
        string digest,
        Confirmation request,
        MonitoringDb db,
        Rulebook book,
        RuleConfirmations confirmations,
        LiveSignals live,
        CancellationToken ct
    )
    {
        if (book.Find(digest) is not { } rule)
            return Refusal.NotFound;
        if (FormFields.Validate(request) is { } invalid)
            return invalid;
        var before = await db.Confirmations.FindAsync([digest], ct);
        if (before?.HasLapsed(book) == false)
            return Refusal
                .Of("already-confirmed", $"“{rule.Title}”已由{before.PersonName}于{BeijingTime.ClockOf(before.ConfirmedAt):yyyy-MM-dd}确认，无需再次确认。")
                .WithStatus(StatusCodes.Status409Conflict);
        var caller = db.Caller;
        if (before is not null)
            db.Confirmations.Remove(before);
        db.Confirmations.Add(RuleConfirmation.Of(digest, rule.Path, rule.Title, request.Source, request.Note, db, book.ChangesSince(rule).Count()));
        await db.Commit(
            new AuditRecord("rule.confirm", "rule", digest, $"确认规则“{rule.Title}”（{rule.Document}）") { Reason = request.Note.Trim() }.AddEvidence(
                "config",
                new
                {
                    digest,
                    rule.Path,
                    request.Source,
                    request.Note,
                    caller.PersonId,
                    caller.Name,
                    at = db.Now,
                }
            ),
            ct
        );
        live.Raise("rules");
        live.Raise("inbox");
        return Row(rule, await confirmations.LoadAll(ct), CreateEditions(db, book));
    }

    private static LawEditions CreateEditions(MonitoringDb db, Rulebook book) => new(book, db.Today);

    private static RuleRow Row(Rule rule, IReadOnlyDictionary<string, RuleConfirmation> confirmedByDigest, LawEditions editions)
    {
        var confirmed = confirmedByDigest.GetValueOrDefault(rule.Digest);
        var state =
            confirmed is not null ? "confirmed"
            : rule.NeedsConfirming ? "waiting"
            : "settled";
        return new(
            rule.Digest,
            rule.Path,
            rule.Kind,
            KindWord(rule.Kind),
            rule.Title,
            rule.Issuer,
            rule.Document,
            rule.Clause,
            rule.InForceFrom,
            rule.InForceUntil,
            rule.Trust,
            state,
            confirmed?.PersonName,
            confirmed?.Post,
            confirmed?.ConfirmedAt,
            confirmed?.Source,
            confirmed?.Note,
            editions.NumberOf(rule),
            editions.StandingOf(rule),
            rule.Provenance
        );
    }

    internal static string KindWord(string kind) =>
        kind switch
        {
            "limits" => "排放限值",
            "standard-changes" => "标准变更",
            "standard-scopes" => "标准适用的行业",
            "grab-samples" => "即时采样",
            "noise-emission" => "噪声排放限值",
            "trust" => "核对记录",
            "validity" => "数据有效性",
            "deadlines" => "期限",
            "calendar" => "工作日历",
            "provisional-calendar" => "暂定日历",
            "rulings" => "处理规则",
            "supervision" => "电子督办",
            "causes" => "违法行为目录",
            "documents" => "文书目录",
            "discretion" => "裁量基准",
            "factors" => "污染因子",
            "hearing" => "听证门槛",
            "clue-sources" => "线索来源",
            "plan-indicators" => "规划指标",
            "air-index" => "空气质量指数",
            "air-limits" => "空气质量标准",
            "quality-evaluation" => "环境质量评价",
            "water-classes" => "地表水水质类别",
            "drinking-source-limits" => "饮用水源地项目限值",
            "site-factors" => "环境质量因子",
            "noise-limits" => "声环境质量",
            "groundwater-classes" => "地下水质量类别",
            "soil-farmland" => "农用地土壤风险",
            "soil-building-land" => "建设用地土壤风险",
            "ecology-classes" => "生态质量类别",
            "department-tolerance" => "部门数据比对",
            "station-review" => "站点数据筛查",
            "dust-days" => "沙尘天气扣除",
            "tracing" => "溯源和走航",
            "task-steps" => "任务环节",
            "pollution-warnings" => "重污染天气预警",
            "forecast-evaluation" => "预报效果评估",
            "water-evaluation" => "地表水评价",
            "field-work" => "移动执法",
            "draw-ratios" => "双随机抽查",
            "permit-duties" => "排污许可事项",
            "permit-classes" => "排污许可分类",
            "permit-checks" => "按证核查",
            "visit-caps" => "涉企检查频次",
            "targeting" => "检查排序",
            "issuing-powers" => "执法主体",
            "post-training" => "岗位培训",
            "uniforms" => "制式服装",
            "data-flags" => "数据标记",
            "station-standard" => "监测站能力",
            "laboratory-control" => "实验室质量控制",
            "monitoring-appraisal" => "监测绩效评估",
            "talent-goals" => "人才梯队",
            "heads" => "集体讨论",
            "model-unit" => "示范单位",
            "calculators" => "现场计算",
            "clue-priority" => "线索优先级",
            "comparison" => "比对监测",
            "control" => "校准校验",
            "enforcement-matters" => "执法事项",
            "file-review" => "案卷评查",
            "leniency" => "从轻免罚",
            "means" => "均值计算",
            "persistence" => "多次超标",
            "summary-procedure" => "当场处罚",
            "texts" => "法律原文",
            "duties" => "逐条要求",
            "totals" => "许可排放量",
            "triggers" => "督办触发",
            "violation-elements" => "证明要件",
            "finding-links" => "检查发现与案件的对应",
            "approval-items" => "审核事项",
            "measures" => "配套措施",
            "curb-grounds" => "限产停产情形须查明的事实",
            "seizure-grounds" => "查封扣押情形与案由的对应",
            "recording-rules" => "音像记录",
            "track-rules" => "执法轨迹",
            "case-archive" => "案卷归档",
            "evaluation" => "效能评估",
            "case-sources" => "案源结构参照",
            "complaint-rewards" => "举报奖励",
            "recorded-steps" => "其他法定事项",
            "transfers" => "案件移送",
            "crime-triggers" => "涉嫌犯罪提示",
            "problem-steps" => "问题清单",
            "emergency-steps" => "应急响应",
            "responsibility-lists" => "责任清单",
            "source-entries" => "档案内容",
            "source-lists" => "污染源名单",
            "credit-scoring" => "信用评价",
            "risk-scoring" => "风险分级",
            "equipment-standard" => "装备标准",
            "disclosure-items" => "信息披露",
            "showing-terms" => "处罚公示期",
            "credit-formats" => "信用报送",
            "upward-forms" => "上报报表",
            "cross-checks" => "数据碰撞",
            "yearly-report" => "执法统计年报",
            "checklist" => "检查清单",
            "question-banks" => "询问提纲",
            "substitution" => "缺失数据替代",
            "transmission" => "传输有效率",
            "incineration" => "焚烧管理",
            "patterns" => "异常识别",
            "trend" => "苗头提醒",
            "cards" => "黄红牌",
            "electricity" => "用电监控",
            "sampling" => "自动留样",
            "marks" => "标记规则",
            "mark-checks" => "标记核对",
            _ => "规则",
        };
}
