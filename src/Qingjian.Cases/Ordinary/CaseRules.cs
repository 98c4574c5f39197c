using Qingjian.Cases.Ordinary.FilingStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.NoticeStage;
using Qingjian.Cases.Ordinary.Officers;

namespace Qingjian.Cases.Ordinary;

/// <summary>The rules that several steps of a case share. Each step names those that it has in its own list.</summary>
internal static class CaseRules
{
    public static readonly Rule<CaseWork> NotClosedElsewhere = new(
        "past-closed",
        "不是历史导入的已办结案件",
        "",
        it => it.Case.ClosedElsewhere(),
        "历史导入的已办结案件只能更正或撤回。如仍需在本系统办理，请撤回后按“在办案件”导入。"
    )
    {
        Hides = true,
    };

    public static readonly Rule<CaseWork> NotArchived = new(
        "case-archived",
        "案卷尚未归档",
        "生态环境行政处罚办法第八十条",
        it => it.Case.Closing?.Archived is not null,
        "案卷已经归档，不得修改、增加、抽取案卷材料。"
    )
    {
        Hides = true,
    };

    public static readonly Rule<CaseWork> Handler = new("not-handler", "由本案的承办人办理", "", it =>
        it.ByHandler ? null : $"您不是本案的承办人，不能{it.Audit.Title}。请联系承办人或由负责人调整。"
    );

    /// <summary>The caller is one of two officers who may both enforce today.</summary>
    public static readonly Rule<CaseWork>[] Officers =
    [
        new(
            "two-officers",
            "本案有两名以上承办人",
            "行政处罚法第四十二条",
            it => it.Case.Investigators.Count() < 2,
            "调查须由两名以上具有执法资格的人员进行，本案承办人不足两名。"
        ),
        Handler,
        new("certificate", "承办人都在岗，执法证件当日有效", "行政处罚法第四十二条", it => it.CheckCertificates()),
        RecusalRules.OfficersFree,
    ];

    public static readonly Rule<CaseWork> NotDaily = new(
        "daily-fixed",
        "不是按日连续处罚案件",
        "按日连续处罚办法第十七条、第十九条",
        it => it.Case.Daily is not null,
        DailyFine.NotByHand
    )
    {
        Hides = true,
    };

    public static readonly Rule<CaseWork> AgainstFirm = new(
        "firm-only",
        "不是责任人员的案件",
        "",
        it => it.Case.Party.Post is not null,
        "责令改正、查封扣押和限产停产都是对单位作出的，请在单位的案件中办理。"
    )
    {
        Hides = true,
    };

    public static readonly Rule<CaseWork> PartySettled = new(
        "party-pending",
        "没有等待审批的更正当事人申请",
        "",
        it => it.Case.PartyChange is not null,
        "更正当事人的申请尚未审批。请局领导先“批准更正当事人”或“不同意更正”。"
    );

    /// <summary>For the steps that would have to be repeated if the legal basis changed.</summary>
    public static readonly Rule<CaseWork> BasisCurrent = new("law-changed", "选定依据以后法律有变化的，已经重新选定", "行政处罚法第三十七条", it =>
        it.Law.CheckOutdated(it.Case, it.Today)
    );

    public static readonly Rule<CaseWork> InTime = new("limitation", "违法行为在追责期限内被发现", "行政处罚法第三十六条", it =>
        it.Law.CheckLimitation(it.Case)
    );

    public static readonly Rule<CaseWork> Reviewed = new(
        "not-reviewed",
        "案件审查已经通过，此后事实、证据没有变化",
        "生态环境行政处罚办法第三十九条",
        it => !it.Case.IsReviewValid(it.Case.Review),
        "案件审查尚未通过，或审查后事实、证据有变化。请先由审查人员审查。"
    );

    public static readonly Rule<CaseWork> ProposesPenalty = new(
        "no-penalty-proposed",
        "调查报告建议了处罚",
        "行政处罚法第四十四条、第五十九条",
        it => (it.Case.Notice?.Penalty ?? it.Case.Report?.Proposed)?.IsNone() == true,
        "调查报告没有建议任何处罚，不能制作处罚的告知书或决定书。请“作出不予处罚决定”；如应当处罚，请退回调查或移送有权机关。"
    )
    {
        MustKeepHolding = true,
    };

    public static readonly Rule<CaseWork> HasEvidence = new(
        "no-evidence",
        "案卷中有证据",
        "生态环境行政处罚办法第二十六条",
        async it => (await it.LoadEvidence()).Count == 0,
        "案卷中没有证据。请先登记证据。"
    )
    {
        MustKeepHolding = true,
        Defect = 6,
    };

    /// <summary>Evidence added after the decision is ignored, because the decision was not based on it. A decided case is asked only about monitoring
    /// reports.</summary>
    public static readonly Rule<CaseWork> ResultTold = new(
        "result-not-told",
        "监测报告、鉴定意见的结果已经告知当事人",
        "生态环境行政处罚办法第二十九条",
        async it =>
            (await it.LoadEvidence()).FirstOrDefault(each =>
                (it.Case.Decision is null ? each.HasResultToTell() : each.MonitoringReport)
                && !(each.AddedAt > it.Case.Decision?.At)
                && (each.ResultToldOn is null || each.ResultToldOn > it.Case.Decision?.On)
            )
                is { } untold
                ? $"未将{(untold.MonitoringReport ? "监测报告" : "鉴定意见")}“{untold.Name}”的结果告知当事人。未告知属于案卷重大缺陷，请先告知并登记告知日期。"
                : null
    )
    {
        MustKeepHolding = true,
        Defect = 14,
    };

    public static readonly Rule<CaseWork> HasBasis = new Rule<Violation>(
        "no-basis",
        "每项违法行为都选定了法律依据",
        "生态环境行政处罚办法第七条、第三十八条",
        one => one.Law is null,
        "尚未选定法律依据。请先在“法律依据”中核对候选依据、选定并填写理由。"
    )
    {
        MustKeepHolding = true,
        Defect = 9,
    }.ForEach<CaseWork>(it => it.Case.EachViolation());

    /// <summary>What the investigation must have before it is handed to review (评查细则 items 13, 14).</summary>
    public static readonly Rule<CaseWork>[] Investigated =
    [
        HasEvidence,
        ResultTold,
        new Rule<Violation>(
            "deviation-unapproved",
            "偏离裁量表的罚款已经负责人批准",
            "",
            one => one.Assessment is { AwaitsApproval: true },
            "确认的罚款偏离裁量表的计算结果，须先经负责人批准。"
        ).ForEach<CaseWork>(it => it.Case.EachViolation()),
        HasBasis,
    ];

    /// <summary>A case investigated before this program was introduced must have its evidence, basis and assessment entered, because the next papers are built
    /// from them.</summary>
    public static readonly Rule<CaseWork> PaperFileEntered = new Rule<CaseWork>("past-file", "历史导入的案件已经登记原案卷的证据、依据和裁量", "", async it =>
        (
            await it.Check(Investigated)
            ?? (it.Case is { Report.Proposed.Fine: not null, Assessment: null } ? Refusal.Of("past-file", "尚未登记裁量的理由，请承办人“裁量”。") : null)
        )
            is { } why
            ? why with
            {
                Message = $"本案是历史导入的，制作文书需使用原案卷的证据、依据和裁量。{why.Message}",
            }
            : null
    ).When(it => it.Case.TakesPaperFile());

    public static readonly Rule<CaseWork> PastBasisEntered = new(
        "past-file",
        "历史导入的决定已经登记法律依据",
        "",
        it => it.Case.DecidedElsewhere() && it.Case.Law is null,
        "文书须载明处罚依据，请先按原决定书“选定法律依据”。"
    );

    /// <summary>An order to limit or stop production enforces the decision, so it must not be received on an earlier Beijing day than the decision.</summary>
    public static readonly Rule<(Case Case, Paper Paper, DateOnly On)> AfterDecision = new(
        "decision-not-served",
        "限产、停产的决定书不先于处罚决定书送达",
        "行政处罚法第六十一条",
        it =>
            it.Paper.Code is PaperCode.ProductionLimit or PaperCode.ProductionStop && it.Case.Decision is { } decision && !(decision.ReceivedOn <= it.On)
                ? $"本文书执行处罚决定（{decision.Number}），不得先于处罚决定书送达。请先登记处罚决定书的送达，可以是同一天。"
                : null
    );

    /// <summary>An administrative penalty must not replace a criminal one, and a case cannot end while a hint of a crime is open.</summary>
    public static Rule<CaseWork> RequireNoOpenHint(ICrimeHints hints) =>
        new("crime-hint-open", "有涉嫌犯罪提示的，已经提请移送，或不移送的理由已经负责人批准", "行政处罚法第二十七条", async it =>
            (await hints.FindOpenHint(it.Case, it.Cancellation))?.Why
        );

    /// <summary>Refuses answers to the party that lack their argument or their reason.</summary>
    public static Rule<IEnumerable<ArgumentFinding>> RequireReasons(string field) =>
        new(
            "required",
            "当事人的每条意见都写明采纳与否的理由",
            "生态环境行政处罚办法第四十五条",
            all => all.Any(each => string.IsNullOrWhiteSpace(each?.Argument) || string.IsNullOrWhiteSpace(each.Reason)),
            "每条意见均须填写内容和采纳与否的理由。"
        )
        {
            Field = field,
        };
}
