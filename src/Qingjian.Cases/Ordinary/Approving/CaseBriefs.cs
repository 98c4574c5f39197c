using Qingjian.Cases.Ordinary.FilingStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Measured;
using Qingjian.Cases.Ordinary.NoticeStage;

namespace Qingjian.Cases.Ordinary.Approving;

/// <summary>The summary that the head of the agency reads before filing, extending, deciding or closing a case. Only a routine filing can be approved directly
/// from its row.</summary>
internal sealed class CaseBriefs(MattersDb db) : ISigningBriefs
{
    public string Type => "case";

    public async Task<IReadOnlyList<SigningBrief>> BuildBriefs(IReadOnlyList<string> ids, CancellationToken ct) =>
        [.. (await db.Set<Case>().AsNoTracking().Where(caseFile => ids.Contains(caseFile.Id)).ToListAsync(ct)).Select(BuildBrief).OfType<SigningBrief>()];

    // The branches follow the order of the inbox items, because the head is shown the first of those.
    private SigningBrief? BuildBrief(Case caseFile)
    {
        var undecided = CaseStateMachine.Undecided.Contains(caseFile.State);
        return caseFile switch
        {
            _ when ResultStep.FindReview(caseFile) is { Approver: not null } step => CreateBrief(caseFile, step.Word, step.Why, step.Word, "。") with
            {
                Warning = "监测结果有变化",
            },
            { State: CaseState.Filing } => BuildFilingBrief(caseFile),
            { Extension: { Open: true } request } when undecided => CreateBrief(
                caseFile,
                "延期",
                $"{request.ByName}申请延长办案期限：",
                request.Reason,
                $"案件现在是“{caseFile.State.InChinese()}”。"
            ),
            { Recusal: { Granted: null } request } => CreateBrief(caseFile, "回避", $"{request.ByName}申请{request.Name}回避：", request.Reason, ""),
            { PartyChange: { } request } => CreateBrief(caseFile, "更正当事人", $"{request.ByName}申请更正当事人：", request.Reason, ""),
            { Closing: { On: null } request } => CreateBrief(
                caseFile,
                "结案",
                $"{request.ProposedByName}提请结案：",
                request.Ground,
                SigningBrief.Quote(request.Result)
            ),
            _ when undecided && caseFile.LatestPenalty() is { } penalty => BuildDecisionBrief(caseFile, penalty),
            _ => null,
        };
    }

    private SigningBrief BuildFilingBrief(Case caseFile)
    {
        var unitOpinion = caseFile.Filing.Unit is { Standing: UnitStanding.Given, Text: { } opinion, ByName: { } by }
            ? $"{by}的意见：{SigningBrief.Quote(opinion)}"
            : "";
        return CreateBrief(
            caseFile,
            "立案",
            SigningBrief.Quote(caseFile.Facts),
            $"涉嫌{caseFile.CauseName}",
            $"{caseFile.Filing.ProposedByName}提请立案。{unitOpinion}"
        ) with
        {
            Tag = caseFile.Filing.Conditions is { PrimaFacie: true, Punishable: true, OwnJurisdiction: true, WithinLimitation: true }
                ? "承办人已核四项条件"
                : null,
            Warning =
                caseFile.Filing.OtherActs.Count > 0 ? "与其他案件相似"
                : caseFile.Linked.Count > 0 || caseFile.FirmCaseId is not null ? "涉及责任人员"
                : caseFile.Daily is not null ? "按日连续处罚"
                : caseFile.DueOn < db.Today ? "已过立案期限"
                : null,
            Routine = new("approveFiling", "同意立案", "立案审批表", "签批后编案号，办案期限起算") { TakesOpinion = true },
        };
    }

    private static SigningBrief BuildDecisionBrief(Case caseFile, Penalty penalty)
    {
        string?[] kinds =
        [
            penalty.Warning ? PenaltyKinds.Warning : null,
            penalty.Fine is { } fine ? $"罚款 {PaperWords.FormatFigures(fine)} 元" : null,
            .. penalty.Other,
        ];
        var proposed = penalty.IsNone()
            ? "承办人建议不予处罚"
            : $"{(caseFile.Notice is null ? "承办人建议" : "已告知拟")}{string.Join("、", kinds.OfType<string>().Distinct())}";
        var undiscussed =
            caseFile is { State: CaseState.Collective, Discussion: null }
            || (caseFile.Notice is not null && HearingRules.Discussed.FindFirstBroken((caseFile, caseFile.NoticeDiscussionNeed())) is not null);
        string?[] progress =
        [
            caseFile.Defence switch
            {
                { Findings.Count: > 0 } defence => $"当事人申辩 {defence.Findings.Count} 条，采纳或部分采纳 {defence.Findings.Count(each => each.Accepted)} 条",
                { Statement: not null } => "当事人提出了陈述申辩",
                { WaivedAt: not null } => "当事人放弃陈述申辩",
                _ => caseFile.Notice?.ReceivedOn is null ? null : "没有登记当事人的陈述申辩",
            },
            caseFile.Hearing is { RecordedAt: not null } ? "已经听证" : null,
            caseFile.LegalReviewStands() ? "法制审核通过" : null,
            caseFile.Discussion is { } discussion ? $"集体讨论 {discussion.Votes.Count} 人中 {discussion.Votes.Count(vote => vote.Agrees)} 人同意"
            : undiscussed ? "尚未集体讨论"
            : null,
            // The re-inspection deadline is usually earlier than that of the decision, and is then the deadline that the row shows.
            caseFile.Rectification
                is { ServedOn: not null, ReinspectedOn: null }
                ? "责令改正尚未复查（本件的时限取复查和决定中较早的一个）"
                : null,
        ];
        var subject = caseFile switch
        {
            { State: CaseState.LegalReview } when !caseFile.LegalReviewStands() => "法制审核",
            { State: CaseState.UnderReview, Review: null } => "案件审查",
            _ when undiscussed => "集体讨论",
            _ => penalty.IsNone() ? "不予处罚决定" : "处罚决定",
        };
        return CreateBrief(
            caseFile,
            subject,
            SigningBrief.Quote(caseFile.Facts),
            proposed,
            SigningBrief.Quote(string.Join("；", progress.OfType<string>()))
        ) with
        {
            Tag = subject,
        };
    }

    private static SigningBrief CreateBrief(Case caseFile, string subject, string why, string decisive, string rest) =>
        new(caseFile.Id, caseFile.Version, $"{subject}：{caseFile.Title}", why, SigningBrief.Quote(decisive), rest)
        {
            Waiting = caseFile.Investigators.Any() ? string.Join("、", caseFile.Investigators.Select(each => each.Name)) : caseFile.Filing.ProposedByName,
        };
}
