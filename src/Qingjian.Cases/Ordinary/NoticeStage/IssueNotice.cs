using Qingjian.Cases.Ordinary.CauseSelection;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Measured;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Cases.Ordinary.Rounds;

namespace Qingjian.Cases.Ordinary.NoticeStage;

/// <summary>制作事先告知书 (DOC18): the proposed penalty of the reviewed report; offers the hearing at and above the threshold of the area.</summary>
[Issues(PaperCode.PenaltyNotice, PaperCode.PenaltyNoticeWithHearing)]
internal sealed class IssueNotice(CaseServices services, CaseLaw law, PaperTrust trust, DiscussionLaw discussion, PartyStanding standing)
    : CaseAction<EmptyRequest>(services)
{
    protected override async Task<bool> IsOffered(CaseWork work) =>
        work.Case.Notice is null && (work.Case.Report?.Proposed.Fine is null || await work.CheckFineAllowed() is null);

    protected override Rule<CaseWork>[] Rules =>
        [
            UnfoundedDailyFine.FirstFineStands,
            CaseRules.PartySettled,
            ResultChanges.Reviewed,
            CaseRules.PaperFileEntered,
            .. CaseRules.Officers,
            CaseRules.Reviewed,
            Jurisdiction.NotTakenAway,
            CaseRules.ProposesPenalty,
            .. standing.Rules,
            .. Liability.Rules.Select(rule => rule.For<CaseWork>(Proposal.Latest)),
            new("typed-basis-unconfirmed", "自填的依据已经法制审核确认", "", it =>
                it.Case.AwaitsConfirmation() ? $"本案的{TypedBases.NeedsReview}，须经法制审核确认后才能告知。请先提请法制审核。" : null
            ),
            new(
                "notice-open",
                "没有尚未送达的事先告知书",
                "生态环境行政处罚办法第四十四条",
                it => it.Case.Notice is { ReceivedOn: null },
                "事先告知书已制作，尚未送达。请送达；如需重作，请先作废原告知书。"
            ),
            HearingRules.Answered.For<CaseWork>(it => it.Case) with
            {
                MustKeepHolding = false,
            },
            .. trust.Rules().Select(rule => rule.For<CaseWork>(it => it.Case)),
            CaseRules.BasisCurrent,
        ];

    public override bool Stands(Case caseFile) => caseFile.Notice is { PaperId: not ExternalReference.Id };

    protected override async Task<Refusal?> Execute(CaseWork work, EmptyRequest request)
    {
        var caseFile = work.Case;
        var penalty = OrderedPenalties.WithReferred(law, caseFile, caseFile.Report!.Proposed, work.Today);
        var threshold = law.GetHearingThreshold(caseFile.Division, work.Today);
        caseFile.KeepFormerNotice(work.Today);
        var (offersHearing, hearingReason) =
            threshold.ExplainHeavy(caseFile.Party.CountsAs(), penalty) is { } heavy ? (true, $"应当告知听证权利（{heavy}）")
            : caseFile.Defence?.HearingGranted == true ? (true, "负责人准予听证")
            : caseFile.Defence?.HearingAskedAt is not null ? (true, "当事人此前申请的听证尚未举行")
            : (false, $"未达到听证门槛（{threshold.Describe(caseFile.Party.CountsAs())}）");
        var evidence = await work.LoadEvidence();
        var paper = await work.Issue(offersHearing ? PaperCode.PenaltyNoticeWithHearing : PaperCode.PenaltyNotice, _ =>
            [.. PriorNotice.Blocks(caseFile, evidence, penalty, offersHearing, work.Limits, work.Today), .. caseFile.Daily?.BuildAnnex() ?? []]
        );
        caseFile.Notice = new Notice(paper.Id, penalty, offersHearing, hearingReason, work.Now)
        {
            Discussed = discussion.DetermineForNotice(caseFile, penalty, work.Today),
        };
        caseFile.AwaitedRules = null;
        // A hearing asked for under an earlier notice need not be asked for again.
        caseFile.Defence = offersHearing ? caseFile.Defence : null;
        work.AddHistory($"制作{paper.Title} {paper.Number}，拟{CaseText.PenaltyLine(penalty)}", hearingReason);
        return null;
    }
}
