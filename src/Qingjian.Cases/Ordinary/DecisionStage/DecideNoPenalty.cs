using Qingjian.Cases.Ordinary.FilingStage;
using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.NoticeStage;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Judgement.Discretion;

namespace Qingjian.Cases.Ordinary.DecisionStage;

/// <summary>作出不予处罚决定 (DOC26, 处罚法 art 57): a violation is pardoned, or none is proven. If a notice was served, the party must still be heard first.</summary>
[Issues(PaperCode.NoPenaltyDecision)]
internal sealed class DecideNoPenalty(CaseServices services, ICrimeHints hints, PardonRules pardons, GroundsOnFile groundsOnFile)
    : CaseAction<DecideNoPenalty.Request>(services)
{
    /// <param name="Basis">依据和理由 (办法30 art 42); may be empty if a leniency item was established, because the paper states that item automatically.</param>
    /// <param name="Education">教育内容和改正情况; required unless no violation is proven.</param>
    internal sealed record Request(
        [FormField(
            "不予处罚的依据和理由",
            MaxLength = FormFieldAttribute.Paragraphs,
            Optional = true,
            Hint = "已适用的清单事项自动写入，不必重复；没有适用的须填写。"
        )]
            string? Basis,
        [FormField("教育内容和改正情况", MaxLength = FormFieldAttribute.Paragraphs, Optional = true)] string? Education,
        long Version
    ) : IRequest
    {
        /// <summary>Null takes the ground from the established items, the report or the typed reasons.</summary>
        [FormField("不予处罚的情形", Optional = true, Hint = "如已适用清单事项，或调查报告认为违法事实不能成立，无需选择。")]
        public PardonGround? Ground { get; init; }

        [FormField("监护人姓名", Optional = true, MaxLength = 50, Hint = "如当事人不满十四周岁，或不能辨认、控制自己行为，请填写。")]
        public string? Guardian { get; init; }
    }

    protected override CaseRoleKind? Role => CaseRoleKind.Decider;

    protected override Rule<CaseWork>[] Rules =>
        [
            Jurisdiction.NotTakenAway,
            CaseRules.PartySettled,
            CaseRules.PaperFileEntered,
            new(
                "not-reviewed",
                "案件审查已经通过",
                "生态环境行政处罚办法第三十八条",
                it => it.Case.Review is null && !it.Case.NotifiedElsewhere(),
                "案件审查尚未通过，不能作出决定。"
            ),
            .. HearingRules.WaitingRules.Select(rule => rule.For<CaseWork>(PartyWait.Of).When(it => it.Case.Notice?.ReceivedOn is not null)),
            .. HearingRules.HeardRules.Select(rule => rule.For<CaseWork>(it => it.Case) with { MustKeepHolding = false }),
            .. RecusalRules.BeforeDecision,
            new("track-open", "没有移送等事项要求先等待", "", it => it.CheckBeforeDeciding(null)),
            CaseRules.RequireNoOpenHint(hints),
        ];

    protected override IEnumerable<RuleHeading> ResultRules => pardons.Rules;

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var caseFile = work.Case;
        var isUnproven = request.Ground == PardonGround.NoViolation || caseFile.Report is { NoViolation: true };
        var pardon = new Pardon(work, request, isUnproven ? await CaseGround.ListGrounds(work) : await groundsOnFile.EnterChildPardons(work));
        if (await pardons.Rules.Check(pardon) is { } refusal)
            return refusal;
        List<CaseGround> grounds = [.. pardon.Established];
        if (pardon.FindGround()?.FindItemId() is { } itemId)
            foreach (var one in pardon.ListUncovered())
                grounds.Add(work.Db.Add(await groundsOnFile.Build(work, one, itemId)).Entity);
        var reasons = BuildReasons(pardon, grounds);
        var evidence = await work.LoadEvidence();
        var hearingPassages = await PartyHeard.BuildBlocks(work, []);
        var paper = await work.Issue(PaperCode.NoPenaltyDecision, _ =>
            NoPenaltyDecision.Blocks(caseFile, evidence, reasons, hearingPassages, work.Limits, work.Today)
        );
        var noPenalty = new Penalty(Warning: false, Fine: null, []);
        await work.Decide(
            new Decision(noPenalty, NoPenalty: true, reasons.Reasons, paper.Number!, paper.Id, work.Today, work.Caller.Name, work.Now)
            {
                NoViolation = reasons.NoViolation,
            }
        );
        // The grounds that this action enters are not stored yet, so the decision has not marked them.
        var applied = grounds.FindAll(each => each.IsPardon() && each.ItemId != CaseGround.Unlisted);
        foreach (var ground in applied)
            ground.DecidedOn = reasons.NoViolation ? null : work.Today;
        if (applied.Count == 0 || reasons.NoViolation)
            work.Db.Add(BuildUnlistedGround(work));
        work.AddHistory($"作出不予处罚决定 {paper.Number}", reasons.Reasons);
        return await work.SettleTasksAtDecision();
    }

    private static NoPenaltyReasons BuildReasons(Pardon pardon, IReadOnlyList<CaseGround> grounds)
    {
        var (caseFile, ground) = (pardon.Case, pardon.FindGround());
        if (ground == PardonGround.NoViolation)
        {
            var finding = Passages.WithFullStop(pardon.Words.Length > 0 ? pardon.Words : caseFile.Report!.Conclusion);
            var conclusion = finding.Contains("不能成立", StringComparison.Ordinal) ? "" : "违法事实不能成立。";
            return new(NoViolation: true, finding + conclusion, NoPenaltyDecision.NoViolationArticle, Education: "", GuardianOrder: null);
        }
        return new(
            NoViolation: false,
            CaseGround.DescribePardons(caseFile, grounds) + pardon.Words,
            ground == PardonGround.Lapsed ? "行政处罚法第36条" : "",
            pardon.Request.Education!,
            Liability.DescribeGuardianDuty(grounds) is { } duty ? $"责令你的监护人{UserInput.Line(pardon.Request.Guardian)}对你{duty}。" : null
        );
    }

    // A placeholder ground, so that the counts by item add up to all decisions without a penalty.
    private static CaseGround BuildUnlistedGround(CaseWork work) =>
        new()
        {
            Id = NewId.Make(),
            CaseId = work.Case.Id,
            Division = work.Case.Division,
            ItemId = CaseGround.Unlisted,
            Name = "未引用清单事项",
            Kind = LeniencyKind.Shall,
            Article = "见决定书",
            ByName = work.Caller.Name,
            At = work.Now,
            DecidedOn = work.Today,
        };
}
