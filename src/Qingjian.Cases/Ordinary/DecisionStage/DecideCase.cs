using Qingjian.Cases.Ordinary.FilingStage;
using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Measured;
using Qingjian.Cases.Ordinary.NoticeStage;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Cases.Ordinary.Prefill;
using Qingjian.Cases.Ordinary.Rounds;

namespace Qingjian.Cases.Ordinary.DecisionStage;

/// <summary>作出处罚决定 (DOC25), after every wait and review the case needs.</summary>
[Issues(PaperCode.PenaltyDecision, PaperCode.DailyFineDecision)]
internal sealed class DecideCase(
    CaseServices services,
    CaseLaw law,
    PaperTrust trust,
    PenaltyRules penalties,
    UnitHeads heads,
    DiscussionLaw discussion,
    RoundRules rounds,
    PartyStanding standing,
    GroundsOnFile groundsOnFile,
    ICrimeHints hints
) : CaseAction<DecideCase.Request>(services)
{
    /// <param name="Fine">A fine lower than the notified one, in yuan; null keeps the notice's amount.</param>
    /// <param name="Reason">Required when the penalty differs from the notice, and printed only then.</param>
    internal sealed record Request(
        [FormField("罚款数额（元）", Optional = true, From = CaseFact.NotifiedFine)] Money? Fine,
        [FormField("改变数额的理由（写入决定书）", MaxLength = FormFieldAttribute.Paragraphs, Optional = true)] string? Reason,
        long Version
    ) : IRequest
    {
        /// <summary>Each argument of the party at the hearing, with the answer. Without them the decision quotes the record.</summary>
        [FormField("对当事人听证意见的答复（写入决定书）", Optional = true)]
        public IReadOnlyList<ArgumentFinding>? HearingFindings { get; init; }

        /// <summary>Why an accepted argument leaves the penalty as it was told; required only then.</summary>
        [FormField("采纳意见后处罚不变的理由（写入决定书）", MaxLength = 1000, Optional = true, Hint = "例如：告知时已经据此从轻。如降低罚款，无需填写。")]
        public string? PleaEffect { get; init; }

        /// <summary>Who gets a copy of the decision (办法30 art 58).</summary>
        [FormField("抄送", Optional = true, Hint = "如需抄送与案件有关的单位或个人，请填写名称，用顿号隔开。")]
        public string? CopyTo { get; init; }

        /// <summary>For several violations: the fine for each in yuan, in their order; null keeps the notified amounts.</summary>
        public IReadOnlyList<Money?>? Fines { get; init; }

        [FormField(PartyStanding.Label, Optional = true, From = PartyFact.Status)]
        public PartyStatus? PartyStatus { get; init; }
    }

    protected override CaseRoleKind? Role => CaseRoleKind.Decider;

    protected override Rule<CaseWork>[] Rules =>
        [
            CaseRules.PartySettled,
            .. standing.Rules,
            ResultChanges.Reviewed,
            CaseRules.PaperFileEntered,
            .. HearingRules.WaitingRules.Select(rule => rule.For<CaseWork>(PartyWait.Of)),
            CaseRules.ProposesPenalty,
            .. HearingRules.HeardRules.Select(rule => rule.For<CaseWork>(it => it.Case)),
            .. RecusalRules.BeforeDecision,
            HearingRules.LegallyReviewed.For<CaseWork>(it => it.Case),
            .. HearingRules.Discussed.Select(rule => rule.For<CaseWork>(it => (it.Case, GetDiscussionNeed(it)))),
            new(
                "hearing-not-offered",
                "处罚达到听证标准的，已经告知听证权利",
                "行政处罚法第六十三条",
                it =>
                    it.Case.Notice is { HearingOffered: false }
                    && Proposal.Latest(it) is var told
                    && law.GetHearingThreshold(it.Case.Division, told.On).ExplainHeavy(it.Case.Party.CountsAs(), told.Penalty) is not null,
                "处罚达到听证标准，未告知听证权利。请退回调查，重新告知。"
            )
            {
                MustKeepHolding = true,
                Defect = 14,
            },
            new("law-changed", "选定依据以后没有较轻的新法施行", "行政处罚法第三十七条", it => law.CheckNewerLaw(it.Case, it.Today)),
            new("track-open", "没有移送等事项要求先等待", "", it => it.CheckBeforeDeciding(it.Case.Notice!.Penalty)),
            CaseRules.RequireNoOpenHint(hints),
            .. trust.Rules().Select(rule => rule.For<CaseWork>(it => it.Case)),
            CaseRules.BasisCurrent,
            .. RecheckedRules,
            Doubts.Reviewed,
        ];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new(
                "no-hearing",
                "举行了听证的，才答复听证意见",
                "",
                it => it.Request.HearingFindings is [_, ..] && it.Case.Hearing is not { RecordedAt: not null, PartyAbsent: false },
                "本案未举行听证，无需填写对听证意见的答复。"
            )
            {
                Field = "hearingFindings",
            },
            PartyStanding.Confirmed.For<CaseRequest<Request>>(it => it.Request.PartyStatus),
            PardonRules.NoFaultNotAccepted.For<CaseRequest<Request>>(it => (it.Case, it.Request.HearingFindings ?? [])),
            CaseRules.RequireReasons("hearingFindings").For<CaseRequest<Request>>(it => it.Request.HearingFindings ?? []),
        ];

    protected override IEnumerable<RuleHeading> ResultRules =>
        [.. DecisionRules("").Select(rule => rule.For<CaseWork>(Proposal.Latest)), .. AdoptedPleas.Rules];

    public override bool Stands(Case caseFile) => caseFile.Decision is { NoPenalty: false, PaperId: not ExternalReference.Id };

    // The rules of the filing and the report, checked again because a stored case may not meet them.
    private Rule<CaseWork>[] RecheckedRules =>
        [
            heads.Endorsed,
            Jurisdiction.NotTakenAway,
            CaseRules.HasEvidence,
            CaseRules.ResultTold,
            CaseRules.HasBasis,
            penalties.PersonsFiled.For<CaseWork>(Proposal.Latest),
            .. PenaltyRules
                .Particulars.Append(penalties.SamplingEntered)
                .Append(penalties.ElementsProven)
                .Concat(penalties.Grounds.Rules)
                .Select(rule => rule.For<CaseWork>(Proposal.Latest))
                .Prepend(PenaltyRules.MonitorReviewed)
                .Select(rule => rule with { Field = null, Advice = "须先“退回补充调查”。" }),
        ];

    private Rule<Proposal>[] DecisionRules(string reason) =>
        [
            new(
                "required",
                "数额与告知不一致的，写明理由",
                "",
                it => it.Penalty.Fine != it.Case.Notice!.Penalty.Fine && reason.Length == 0,
                "决定的数额与告知不一致，请填写理由。"
            )
            {
                Field = "reason",
            },
            new(
                "heavier-than-notice",
                "不重于事先告知的处罚",
                "行政处罚法第四十五条",
                it => it.Case.Notice is { } told && CaseGuards.IsHeavier(it.Penalty, told.Penalty),
                "决定的处罚重于事先告知的处罚。不得因陈述申辩加重处罚；依据新的事实加重的，应退回调查并重新告知。"
            )
            {
                MustKeepHolding = true,
                Defect = 12,
            },
            new(
                "no-original-fine",
                "按日连续处罚的，原罚款决定未被撤销或变更",
                "按日连续处罚办法第七条、第十九条",
                async it => it.Case.Daily is { } daily && !await daily.IsFounded(it.Work),
                "原罚款决定已被撤销或变更，按日连续处罚须在其后、按其数额作出。请退回调查，重新计罚。"
            ),
            new(
                "daily-fixed",
                "按日连续处罚的，数额按日数计算",
                "按日连续处罚办法第十七条、第十九条",
                it => it.Case.Daily is { } daily && it.Penalty.Fine != daily.Total,
                DailyFine.NotByHand
            ),
            new("fine-under", "降低后的罚款不低于法定最低额", "行政处罚法第三十二条", it =>
                it
                    .Case.Violations()
                    .FirstOrDefault(one =>
                        it.Penalty.FineFor(one.Number) is { } fine
                        && fine < it.Case.Notice!.Penalty.FineFor(one.Number)
                        && (fine <= Money.Zero || fine < one.Law?.Range()?.Min)
                    )
                    is { } belowMinimum
                    ? it.Case.PrefixViolation(belowMinimum.Number, "罚款低于法定最低额的属于减轻处罚，须重新裁量。请退回调查。")
                    : null
            )
            {
                Field = "fine",
            },
            .. penalties.Content,
            groundsOnFile.StillHold,
            penalties.NothingOmitted,
            .. penalties.FinedOnce.Select(rule => rule with { Field = null, Advice = "须先“退回补充调查”。" }),
            rounds.NotRepeated,
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var (caseFile, notice) = (work.Case, work.Case.Notice!);
        if (!ProposedFines.ApplyDecidedFines(notice.Penalty, request.Fine, request.Fines).Try(out var penalty, out var why))
            return why;
        var reason = request.Reason?.Trim() ?? "";
        if (await DecisionRules(reason).Check(new(work, penalty)) is { } refusal)
            return refusal;
        var (evidence, answers) = (await work.LoadEvidence(), request.HearingFindings ?? []);
        if (await AdoptedPleas.Rules.Check(new(caseFile, penalty, answers, request.PleaEffect)) is { } unfollowed)
            return unfollowed;
        IReadOnlyList<Block> hearingPassages = [.. await PartyHeard.BuildBlocks(work, answers), .. PartyHeard.DescribeEffect(request.PleaEffect)];
        caseFile.Hearing = caseFile.Hearing is { } hearing ? hearing with { Findings = answers } : null;
        // A referral announced in the notice may have been waived since.
        if (penalty.Referred is not null)
            penalty = OrderedPenalties.WithReferred(law, caseFile, penalty, work.Today);
        var spared = OrderedPenalties.ListExcused(law, caseFile, penalty, work.Today);
        var paper = await work.Issue(caseFile.Daily is null ? PaperCode.PenaltyDecision : PaperCode.DailyFineDecision, _ =>
            [
                .. PenaltyDecision.Blocks(caseFile, evidence, penalty, reason, hearingPassages, work.Limits, work.Today, spared),
                .. caseFile.Daily?.BuildAnnex() ?? [],
                .. PenaltyDecision.ListCopies(request.CopyTo),
            ]
        );
        await work.Decide(new Decision(penalty, NoPenalty: false, reason, paper.Number!, paper.Id, work.Today, work.Caller.Name, work.Now));
        work.AddHistory($"作出处罚决定 {paper.Number}：{CaseText.PenaltyLine(penalty)}", request.Reason);
        return await work.SettleTasksAtDecision();
    }

    // The need for discussion depends on the notified penalty, so that merely lowering the fine cannot avoid it.
    private DiscussionNeed GetDiscussionNeed(CaseWork work) =>
        discussion.DetermineNeed(work.Case, Proposal.Latest(work).Penalty, work.Case.Decision?.On ?? work.Today);
}
