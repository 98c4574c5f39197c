using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.Beside;
using Qingjian.Cases.Ordinary.Choosing;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Ordinary;

/// <summary>Guards that look at the file: what must be there before an act. Pure; each refusal says what is missing and how to get it.</summary>
internal static class CaseGuards
{
    /// <summary>A text that must be filled.</summary>
    public static Refusal? Blank(string? value, string field, string what) =>
        string.IsNullOrWhiteSpace(value) ? Refusal.OfField("required", field, $"请填写{what}。") : null;

    /// <summary>Answers to the party, each of which must say its argument and its reason.</summary>
    public static Refusal? Unreasoned(IEnumerable<ArgumentFinding> findings, string field) =>
        findings.Any(each => string.IsNullOrWhiteSpace(each?.Argument) || string.IsNullOrWhiteSpace(each.Reason))
            ? Refusal.OfField("required", field, "每条意见都要写明内容和采纳与否的理由。")
            : null;

    /// <summary>The four filing conditions (办法30 art 19), all required.</summary>
    public static Refusal? Filing(FilingConditions conditions)
    {
        var missing = new List<string>();
        if (!conditions.PrimaFacie)
            missing.Add("有涉嫌违法行为的初步证据");
        if (!conditions.Punishable)
            missing.Add("依法应当或者可以给予行政处罚");
        if (!conditions.OwnJurisdiction)
            missing.Add("属于本机关管辖");
        if (!conditions.WithinLimitation)
            missing.Add("未超过追责期限");
        return missing.Count == 0
            ? null
            : Refusal.OfField(
                "filing-conditions",
                "conditions",
                $"立案须同时具备四项条件，尚缺：{string.Join("；", missing)}。不具备的应当不予立案（生态环境行政处罚办法第十九条）。"
            );
    }

    /// <summary>What the investigation must have before it is handed to review (arts 26, 29, 38; 评查细则 items 13, 14).</summary>
    public static Refusal? Report(Case file, IReadOnlyList<CaseEvidence> evidence)
    {
        if (evidence.Count == 0)
            return Refusal.Of("no-evidence", "案件没有证据，不能提交审查。请先登记证据（生态环境行政处罚办法第二十六条）。");
        if (evidence.FirstOrDefault(e => e.MonitoringReport && e.ResultToldOn is null) is { } untold)
            return Refusal.Of(
                "result-not-told",
                $"监测报告“{untold.Name}”的结果尚未告知当事人（未告知属于案卷重大缺陷）。请先告知并登记告知日期（生态环境行政处罚办法第二十九条）。"
            );
        return file.RefusedForOne(one =>
            one.Assessment is { AwaitsApproval: true }
                ? Refusal.Of(
                    "deviation-unapproved",
                    "确认的罚款偏离裁量表的计算结果，须先经负责人批准（生态环境行政处罚办法第四十一条：情节相当的，处罚应当相当）。"
                )
            : one.Law is null
                ? Refusal.Of("no-basis", "尚未选定法律依据，请先在“法律依据”中核对候选依据、选定并写明理由（生态环境行政处罚办法第七条、第三十八条）。")
            : null
        );
    }

    /// <summary>The first violation whose fine leaves the table and waits for a head.</summary>
    public static Violation? Deviating(this Case file) => file.Violations().FirstOrDefault(one => one.Assessment is { AwaitsApproval: true });

    /// <summary>Whether the case rests on data of a monitor that nobody has reviewed (处罚法 art 41).</summary>
    /// <param name="file">The case.</param>
    /// <param name="evidence">Without what was excluded.</param>
    public static bool RestsOnUnreviewedData(this Case file, IReadOnlyList<CaseEvidence> evidence) =>
        file.MonitorReview is null && evidence.Any(each => each.Origin == "verdict");

    /// <summary>Whether a review still stands on the present facts and evidence.</summary>
    public static bool Stands(this Case file, Review? review) =>
        review is not null && review.Items.All(i => i.Passed) && review.EvidenceVersion == file.EvidenceVersion;

    /// <summary>Whether the legal review still stands: on the present facts, and on all that the party has said.</summary>
    public static bool LegalReviewStands(this Case file) => file.Stands(file.LegalReview) && !file.HeardAfter(file.LegalReview!.At);

    /// <summary>Whether the heads agreed on the present facts, and on all that the party has said.</summary>
    public static bool DiscussionStands(this Case file) =>
        file.Discussion is { Agreed: true } held && held.EvidenceVersion == file.EvidenceVersion && !file.HeardAfter(held.At);

    /// <summary>Whether the heads have anything to meet about: they have not agreed, or not with all before them that is on file now.</summary>
    public static bool ToDiscuss(this Case file) => !file.DiscussionStands() || file.LegalReview?.At > file.Discussion!.At;

    private static bool HeardAfter(this Case file, DateTimeOffset at) =>
        file.Defence?.StatedAt > at || (file.Hearing is { PartyAbsent: false } held && held.RecordedAt > at);

    /// <summary>Before the prior notice goes out.</summary>
    public static Refusal? Notice(Case file) =>
        file.Stands(file.Review)
            ? null
            : Refusal.Of("not-reviewed", "案件审查尚未通过，或审查后事实、证据有变化，请先由审查人员审查（生态环境行政处罚办法第三十九条）。");

    /// <summary>A notice or a decision of a penalty has to name one (处罚法 arts 44, 59).</summary>
    public static Refusal? Empty(Penalty? penalty) =>
        penalty?.IsNone() == true
            ? Refusal.Of(
                "no-penalty-proposed",
                "调查报告没有建议任何处罚，不能制作处罚的告知书或者决定书。请“作出不予处罚决定”；应当处罚的，请退回调查或者移送有权机关。"
            )
            : null;

    /// <summary>Before legal review and discussion. Once the notice is out, the review that led to it has done its work.</summary>
    public static Refusal? Reviewed(Case file) => file.Notice is null ? Notice(file) : null;

    /// <summary>The wait for the party (办法30 art 44: deciding earlier without an explicit waiver is a fatal defect).</summary>
    /// <param name="file">The case.</param>
    /// <param name="window">Clock of the statement (and hearing request), or null when none runs.</param>
    /// <param name="today">Beijing day.</param>
    public static Refusal? Window(Case file, DeadlineInstance? window, DateOnly today)
    {
        if (file.Notice?.ReceivedOn is null)
            return Refusal.Of("notice-not-served", "事先告知书尚未送达，不能作出决定（生态环境行政处罚办法第四十四条）。");
        if (file.WindowWaived())
            return null;
        if (window is null)
            return Refusal.Of("no-window", "没有陈述申辩期限的记录，请先登记告知书的送达（生态环境行政处罚办法第四十四条）。");
        if (window.DueOn is not { } due)
            return Refusal.Of("window-unknown", $"陈述申辩期限无法计算：{window.Refusal} 待日历载入后再办理，或取得当事人签名的放弃声明。");
        return today <= due
            ? Refusal.Of(
                "window-open",
                $"陈述申辩{(file.Notice.HearingOffered ? "、申请听证" : "")}期限至{BeijingTime.InChinese(due)}届满，期满次日起才能作出决定；当事人签名放弃的除外（生态环境行政处罚办法第四十四条）。"
            )
            : null;
    }

    /// <summary>Whether the party has given up all that its time to be heard is for.</summary>
    public static bool WindowWaived(this Case file) =>
        file.Defence is { WaivedAt: not null } waived && (file.Notice?.HearingOffered != true || waived.HearingWaived || waived.HearingAskedAt is not null);

    /// <summary>Days of an act that cannot be.</summary>
    public static Refusal? ActDays(DateOnly from, DateOnly to, DateOnly today) =>
        to < from || to > today ? Refusal.OfField("act-days", "actTo", "违法行为的起止日期不正确：终止日不能早于起始日，也不能晚于今天。") : null;

    /// <summary>Whether what the party said has been answered.</summary>
    public static Refusal? Answered(Case file) =>
        file.Defence?.Unanswered == true
            ? Refusal.Of("statement-unanswered", "当事人的陈述申辩尚未复核，请逐条写明是否采纳及理由（生态环境行政处罚办法第四十五条）。")
            : null;

    /// <summary>Whether a request to withdraw still waits for its answer.</summary>
    public static Refusal? Recusal(Case file) =>
        file.Recusal is { Granted: null } asked
            ? Refusal.Of("recusal-open", $"对{asked.Name}的回避申请还没有决定，请先决定回避（行政处罚法第四十三条）。")
            : null;

    /// <summary>Whether the party was heard: its statement answered, the hearing it asked for held.</summary>
    public static Refusal? Heard(Case file) =>
        Answered(file)
        ?? Recusal(file)
        ?? (
            file is { Notice: not null, Defence.HearingAskedAt: not null, Hearing: not { RecordedAt: not null } }
                ? Refusal.Of("hearing-not-held", "当事人已申请听证，须举行听证并形成笔录后才能作出决定（生态环境行政处罚办法第四十八条）。")
                : null
        );

    /// <summary>Before a decision without a penalty: where a notice was served, the party is heard first all the same.</summary>
    /// <param name="file">The case.</param>
    /// <param name="window">Clock of the statement, or null when none ran.</param>
    /// <param name="today">Beijing day.</param>
    public static Refusal? NoPenalty(Case file, DeadlineInstance? window, DateOnly today) =>
        file.Review is null && !file.NotifiedElsewhere()
            ? Refusal.Of("not-reviewed", "案件审查尚未通过，不能作出决定（生态环境行政处罚办法第三十八条）。")
            : (file.Notice?.ReceivedOn is null ? null : Window(file, window, today)) ?? Heard(file);

    /// <summary>Everything a decision needs beside the wait (arts 45-52).</summary>
    /// <param name="file">The case.</param>
    /// <param name="penalty">The penalty as told to the party: nobody gets round the discussion by lowering the fine alone.</param>
    /// <param name="threshold">Of the area.</param>
    public static Refusal? Decision(Case file, Penalty penalty, ThresholdForCase threshold)
    {
        if (Heard(file) is { } unheard)
            return unheard;
        if (LegalReviewNeeded(file) is { } why && !file.LegalReviewStands())
            return Refusal.Of(
                "legal-review-needed",
                $"本案须经法制审核（{why}），请先提请法制审核；审核后事实、证据有变化，或者当事人又陈述申辩、听证的，须重新审核（生态环境行政处罚办法第四十九条）。"
            );
        if (DiscussionNeeded(file, penalty, threshold) is { } reason)
        {
            if (file.Discussion is not { } discussion || !discussion.Agreed || discussion.EvidenceVersion != file.EvidenceVersion)
                return Refusal.Of("discussion-needed", $"本案须经负责人集体讨论（{reason}），请先提请集体讨论并形成笔录（生态环境行政处罚办法第五十二条）。");
            if (file.HeardAfter(discussion.At))
                return Refusal.Of("discuss-again", "集体讨论后当事人又陈述申辩或听证，须再次集体讨论（生态环境行政处罚办法第五十二条）。");
        }
        return null;
    }

    /// <summary>Why legal review is mandatory (办法30 art 49), or null.</summary>
    public static string? LegalReviewNeeded(Case file) =>
        // A party that stays away without reason has given up the hearing (处罚法 art 64).
        file.Hearing
            is { PartyAbsent: false }
            ? "直接关系当事人重大权益并经过听证"
        : file.Report?.Complex == true ? "案情疑难复杂、涉及多个法律关系"
        : file.Report?.PublicInterest == true ? "涉及重大公共利益"
        : file.HasTypedBasis() ? TypedBases.NeedsReview
        : file.Violations().Any(one => one.Law?.DutyReason is not null) ? "承办人改写了案由目录所列的违反的条款"
        : null;

    /// <summary>Why collective discussion is mandatory (art 52), or null.</summary>
    public static string? DiscussionNeeded(Case file, Penalty penalty, ThresholdForCase threshold) =>
        threshold.Heavy(file.Party.CountsAs(), penalty) ?? DiscussionNeededAnyway(file, penalty);

    /// <summary>The same for a penalty that is not a heavy one.</summary>
    public static string? DiscussionNeededAnyway(Case file, Penalty penalty) =>
        penalty.Fine is not null && file.Violations().Any(one => one.Assessment is { BeyondTable: true }) ? "罚款数额或者调整幅度超出裁量基准"
        : file.Report?.Complex == true ? "案情复杂"
        : file.Report?.PublicInterest == true ? "涉及重大公共利益"
        : null;

    /// <summary>Before a case may be closed: paid, written off or with the court, rectification checked (办法30 art 77).</summary>
    public static Refusal? Closing(Case file, Money owed, IReadOnlyList<SideTrack> tracks)
    {
        if (tracks.Select(track => track.BeforeClosing()).OfType<string>().FirstOrDefault() is { } open)
            return Refusal.Of("track-open", $"结案以前须先{open}。");
        if (file.State is CaseState.Terminated or CaseState.Transferred or CaseState.Revoked)
            return null;
        if (file.Decision is not { } decision)
            return Refusal.Of("no-decision", "案件尚未作出决定，不能结案（生态环境行政处罚办法第七十七条）。");
        if (owed.Yuan > 0 && file.Execution?.CourtAcceptedOn is null)
            return Refusal.Of("unpaid", $"罚款（含加处罚款）尚有 {owed} 元未缴清，法院也没有受理强制执行申请，不能结案（生态环境行政处罚办法第七十七条）。");
        if (PenaltyKinds.CurbDue(file))
            return Refusal.Of(
                "curb-not-ordered",
                "处罚决定含限制生产或者停产整治，尚未制作责令决定书（限制生产停产整治办法第十三条），请负责人“责令限产停产”。"
            );
        if (file.Rectification is { ReinspectedOn: null })
            return Refusal.Of("not-reinspected", "责令改正尚未复查，请先登记复查结果（生态环境行政处罚办法第七十七条第一项）。");
        if (file.Rectification is { Finding: ReinspectionFinding.Continuing or ReinspectionFinding.Refused })
            return Refusal.Of("not-corrected", "复查发现违法行为尚未改正，请再次责令改正并复查（生态环境行政处罚办法第七十七条第一项）。");
        return !file.AwaitsPublication()
            ? null
            : Refusal.Of(
                "not-published",
                "处罚决定尚未公开，请先在“处罚公示”中核对脱敏文本并公开（生态环境行政处罚办法第六十一条、第六十五条），或者经批准不予公开（第六十三条）。"
            );
    }

    /// <summary>An order to limit or stop production carries out the decision, so it is not received on a Beijing day before that.</summary>
    public static Refusal? AheadOfDecision(Case file, Paper paper, DateOnly on) =>
        paper.Code is "DOC34" or "DOC35" && file.Decision is { } decision && !(decision.ReceivedOn <= on)
            ? Refusal.Of(
                "decision-not-served",
                $"本文书执行处罚决定（{decision.Number}），不得先于处罚决定书送达（行政处罚法第六十一条）。请先登记处罚决定书的送达，可以是同一天。"
            )
            : null;

    /// <summary>A penalty that is not public yet; one that was held unlawful is taken out of public view instead (处罚法 art 48).</summary>
    public static bool AwaitsPublication(this Case file) =>
        file is { Decision: { NoPenalty: false } decision, PublishedOn: null, Unpublished: null }
        && !file.DecidedElsewhere()
        && file.Undone.All(each => each.Decision.PaperId != decision.PaperId);

    /// <summary>What a review body or court revoked is not decided again on the same facts and grounds, unless only the procedure was at fault.</summary>
    public static Refusal? Anew(Case file, IReadOnlyList<CaseEvidence> evidence, Penalty penalty) =>
        file.Undone is [.., { By: not UndoneBy.Agency, Ground: not UndoneGround.Procedure } undone]
        && (undone.Facts, undone.Pieces, undone.BasisKey) == (file.AllFacts(), evidence.Count, file.BasisKey())
        && !Heavier(undone.Decision.Penalty, penalty)
            ? Refusal.Of(
                "same-decision",
                $"{undone.Decision.Number}因{undone.Ground.InChinese()}被{undone.How.InChinese()}，不得以同一事实和理由作出基本相同的决定"
                    + "（行政复议法第六十四条、行政诉讼法第七十一条）。请补充证据、改正依据，或者重新裁量。"
            )
            : null;

    /// <summary>Tells one choice of bases from another; null before any.</summary>
    public static string? BasisKey(this Case file) => file.Joined(one => one.Law?.Chosen.Key) is { Length: > 0 } keys ? keys : null;

    /// <summary>Whether a penalty is heavier than another: a larger fine in all or for one violation, a warning or another kind that was not told.</summary>
    public static bool Heavier(Penalty penalty, Penalty told) =>
        (penalty.Fine ?? 0) > (told.Fine ?? 0)
        || (penalty.Parts ?? []).Zip(told.Parts ?? []).Any(part => part.First.Fine > (part.Second.Fine ?? 0))
        || (penalty.Warning && !told.Warning && (told.Fine ?? 0) == 0)
        || penalty.Other.Except(told.Other).Any()
        || (penalty.Confiscated ?? 0) > (told.Confiscated ?? 0);
}
