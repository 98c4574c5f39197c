namespace Qingjian.Cases.Ordinary.Approving;

/// <summary>What the head of the agency reads before he files, extends, decides or closes a case. Only a plain filing is approved from its row.</summary>
internal sealed class CaseBriefs(MattersDb db) : IBriefs
{
    public string Type => "case";

    public async Task<IReadOnlyList<SigningBrief>> Of(IReadOnlyList<string> ids, CancellationToken ct) =>
        [.. (await db.Set<Case>().AsNoTracking().Where(file => ids.Contains(file.Id)).ToListAsync(ct)).Select(Of).OfType<SigningBrief>()];

    // In the order of the inbox items, of which he is shown the first.
    private SigningBrief? Of(Case file)
    {
        var undecided = CaseStateMachine.Undecided.Contains(file.State);
        return file switch
        {
            { State: CaseState.Filing } => OfFiling(file),
            { Extension: { Open: true } asked } when undecided => Make(
                file,
                "延期",
                $"{asked.ByName}申请延长办案期限：",
                asked.Reason,
                $"案件现在是“{file.State.InChinese()}”。"
            ),
            { Recusal: { Granted: null } asked } => Make(file, "回避", $"{asked.ByName}申请{asked.Name}回避：", asked.Reason, ""),
            { PartyChange: { } asked } => Make(file, "更正当事人", $"{asked.ByName}申请更正当事人：", asked.Reason, ""),
            { Closing: { On: null } asked } => Make(file, "结案", $"{asked.ProposedByName}提请结案：", asked.Ground, SigningBrief.Quote(asked.Result)),
            _ when undecided && file.LatestPenalty() is { } penalty => OfDecision(file, penalty),
            _ => null,
        };
    }

    private SigningBrief OfFiling(Case file)
    {
        var unit = file.Filing.Unit is { Standing: UnitStanding.Given, Text: { } said, ByName: { } by } ? $"{by}的意见：{SigningBrief.Quote(said)}" : "";
        return Make(file, "立案", SigningBrief.Quote(file.Facts), $"涉嫌{file.CauseName}", $"{file.Filing.ProposedByName}提请立案。{unit}") with
        {
            Tag = file.Filing.Conditions is { PrimaFacie: true, Punishable: true, OwnJurisdiction: true, WithinLimitation: true } ? "承办人已核四项条件" : null,
            Warning =
                file.Filing.OtherActs.Count > 0 ? "与其他案件相似"
                : file.Linked.Count > 0 || file.FirmCaseId is not null ? "涉及责任人员"
                : file.Daily is not null ? "按日连续处罚"
                : file.DueOn < db.Today ? "已过立案期限"
                : null,
            Routine = new("approveFiling", "同意立案", "立案审批表", "签后编案号，办案期限起算") { TakesOpinion = true },
        };
    }

    private static SigningBrief OfDecision(Case file, Penalty penalty)
    {
        string?[] kinds =
        [
            penalty.Warning ? PenaltyKinds.Warning : null,
            penalty.Fine is { } fine ? $"罚款 {PaperWords.Figures(fine)} 元" : null,
            .. penalty.Other,
        ];
        var proposed = penalty.IsNone()
            ? "承办人建议不予处罚"
            : $"{(file.Notice is null ? "承办人建议" : "已告知拟")}{string.Join("、", kinds.OfType<string>().Distinct())}";
        var undiscussed =
            file is { State: CaseState.Collective, Discussion: null }
            || (file.Notice is not null && HearingRules.Discussed.FirstBroken((file, file.DiscussionTold())) is not null);
        string?[] course =
        [
            file.Defence switch
            {
                { Findings.Count: > 0 } heard => $"当事人申辩 {heard.Findings.Count} 条，采纳或者部分采纳 {heard.Findings.Count(each => each.Accepted)} 条",
                { Statement: not null } => "当事人提出了陈述申辩",
                { WaivedAt: not null } => "当事人放弃陈述申辩",
                _ => file.Notice?.ReceivedOn is null ? null : "没有登记当事人的陈述申辩",
            },
            file.Hearing is { RecordedAt: not null } ? "已经听证" : null,
            file.LegalReviewStands() ? "法制审核通过" : null,
            file.Discussion is { } met ? $"集体讨论 {met.Votes.Count} 人中 {met.Votes.Count(vote => vote.Agrees)} 人同意"
            : undiscussed ? "还没有集体讨论"
            : null,
            // Its limit is usually nearer than that of the decision, and is then the one that the row shows.
            file.Rectification
                is { ServedOn: not null, ReinspectedOn: null }
                ? "责令改正还没有复查（本件的时限取复查和决定中较早的一个）"
                : null,
        ];
        var what = file switch
        {
            { State: CaseState.LegalReview } when !file.LegalReviewStands() => "法制审核",
            { State: CaseState.UnderReview, Review: null } => "案件审查",
            _ when undiscussed => "集体讨论",
            _ => penalty.IsNone() ? "不予处罚决定" : "处罚决定",
        };
        return Make(file, what, SigningBrief.Quote(file.Facts), proposed, SigningBrief.Quote(string.Join("；", course.OfType<string>()))) with { Tag = what };
    }

    private static SigningBrief Make(Case file, string what, string why, string decisive, string rest) =>
        new(file.Id, file.Version, $"{what}：{file.Title}", why, SigningBrief.Quote(decisive), rest)
        {
            Waiting = file.Investigators.Any() ? string.Join("、", file.Investigators.Select(each => each.Name)) : file.Filing.ProposedByName,
        };
}
