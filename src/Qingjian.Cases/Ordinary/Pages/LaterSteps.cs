using Qingjian.Cases.Ordinary.Law;
using Qingjian.Judgement.Causes;

namespace Qingjian.Cases.Ordinary.Pages;

/// <summary>What a later step of a case will demand.</summary>
/// <param name="Stage">The stage of the <see cref="Procedure"/> that it belongs to.</param>
/// <param name="Title">In a few words.</param>
/// <param name="Says">Why, and what follows.</param>
/// <param name="Basis">The article, or 本局规定; null for advice.</param>
internal sealed record LaterStep(string Stage, string Title, string Says, string? Basis)
{
    /// <summary>What is missing for it today, in a few words; null where nothing is.</summary>
    public string? Lacks { get; init; }

    /// <summary>Console address at which the administrator fixes what is missing.</summary>
    public string? Path { get; init; }
}

/// <summary>后续程序的要求: from the filing on, what the steps up to the decision will demand, so that nobody learns it from a refusal.</summary>
internal sealed class LaterSteps(MattersDb db, CaseLaw law, DiscussionLaw discussion, CaseServices services)
{
    private const string Rules = "生态环境行政处罚办法",
        PeoplePath = "/opening/people";

    /// <summary>The proposed penalty or, before the report, the assessed fine or else the statutory minimum. Null while none of these is known.</summary>
    public static Penalty? EstimatePenalty(Case caseFile)
    {
        if (caseFile.LatestPenalty() is { } proposed)
            return proposed;
        var fines = caseFile.Violations().Select(one => one.Assessment?.Confirmed ?? one.Law?.Range()?.Min ?? 0).ToList();
        return fines.Sum() is { Yuan: > 0 } sum
            ? new(Warning: false, sum, []) { Parts = fines.Count > 1 ? fines.ConvertAll(fine => new PenaltyPart(fine > 0 ? fine : null, Pardon: null)) : null }
            : null;
    }

    /// <summary>Lists the later steps, those with something missing first.</summary>
    public async Task<IReadOnlyList<LaterStep>> ListSteps(Case caseFile, CaseDesks.Staff staff, bool legalReview, CancellationToken ct)
    {
        if (
            !(caseFile.State is CaseState.Filing or CaseState.Suspended || CaseStateMachine.Undecided.Contains(caseFile.State))
            || caseFile.LatestPenalty()?.IsNone() == true
        )
            return [];
        var agencyRefusal = await services.CheckAgency(caseFile.Agency, ct);
        LaterStep?[] all =
        [
            caseFile.Review is null && staff.Names[CaseDesks.Reviewer] is []
                ? new(
                    "案件审查",
                    "须有调查人员以外的审查人员",
                    "目前没有可审查本案的人员。请管理员为调查人员以外的一人添加“案件审查”岗位。",
                    $"{Rules}第三十八条"
                )
                {
                    Lacks = "尚无审查人员",
                    Path = PeoplePath,
                }
                : null,
            caseFile.Notice is null ? BuildHearingStep(caseFile) : null,
            BuildRecheckStep(caseFile),
            caseFile.LegalReviewStands() ? null : BuildLegalReviewStep(caseFile, staff, legalReview),
            caseFile.DiscussionStands() ? null : BuildDiscussionStep(caseFile, staff),
            agencyRefusal is null
                ? new("决定", "决定书须写明缴款方式和救济途径", "缴款银行、复议机关和法院已填写。", "行政处罚法第五十九条")
                : new("事先告知", "机关信息还不全", agencyRefusal.Message, "行政处罚法第五十九条") { Lacks = "机关信息不全", Path = agencyRefusal.Path },
        ];
        return [.. all.OfType<LaterStep>().OrderBy(each => each.Lacks is null)];
    }

    private static string FormatYuan(Money amount) => $"{amount.InFigures()} 元";

    private LaterStep BuildHearingStep(Case caseFile)
    {
        var (threshold, limit) = (law.GetHearingThreshold(caseFile.Division, db.Today), services.Clocks.Limits(db.Today)["statement"].LimitOnPaper);
        var standardNote = caseFile.Party.Form == PartyForm.IndividualBusiness ? "个体工商户按公民的标准，" : "";
        var explanation = $"{standardNote}罚款 {FormatYuan(threshold.AmountFor(caseFile.Party.CountsAs()))}以上的可以要求听证。送达后{limit}内不作决定。";
        var heavy = EstimatePenalty(caseFile) is { } penalty && threshold.ExplainHeavy(caseFile.Party.CountsAs(), penalty) is not null;
        return new("事先告知", heavy ? "告知书须写明听证权" : "决定前须事先告知", explanation, threshold.Source);
    }

    private static LaterStep? BuildRecheckStep(Case caseFile) =>
        caseFile.Rectification is { ReinspectedOn: null } order
            ? new("决定", "决定前宜先复查", $"改正期限到{BeijingTime.InChinese(order.Due)}，尚未复查。改正情况会影响罚款数额。", Basis: null)
            : null;

    private static LaterStep BuildLegalReviewStep(Case caseFile, CaseDesks.Staff staff, bool needed)
    {
        const string article = $"{Rules}第四十九条";
        var noReviewer = staff.Names[CaseDesks.Legal] is [];
        var isAwaited = caseFile.AwaitsLegalReview();
        var reviewerNote =
            noReviewer ? "目前没有可审核的人员：须另有一人担任“法制审核”，已申请的请局领导批准。"
            : isAwaited ? $"已送{staff.DescribeHolders(CaseDesks.Legal)}。"
            : $"届时送{staff.DescribeHolders(CaseDesks.Legal)}。";
        if (!needed && !isAwaited)
            return new("法制审核", "法制审核暂不需要", $"经过听证或案情复杂的须审核，{reviewerNote}", article);
        return new(
            "法制审核",
            isAwaited ? "已提请法制审核，等待意见" : "须经法制审核",
            $"{CaseGuards.ExplainReviewNeed(caseFile) ?? (needed ? "有易被撤销的疑点" : "本案由承办人主动提请审核")}。{reviewerNote}",
            CaseGuards.ExplainMandatoryReview(caseFile) is null ? null : article
        )
        {
            Lacks = noReviewer ? "尚无法制审核人员" : null,
            Path = noReviewer ? PeoplePath : null,
        };
    }

    private LaterStep BuildDiscussionStep(Case caseFile, CaseDesks.Staff staff)
    {
        const string ownRuleLabel = "本局规定";
        var headsNote =
            staff.Voters.Count == 0 ? "名单上尚无负责人" : $"名单上现在只有{string.Concat(staff.Voters.Take(1).Select(each => each.Title + each.Name))}";
        var shortageNote = staff.Voters.Count < 2 ? $"{headsNote}，请管理员补登副局长，无需开设账号。" : "";
        if (EstimatePenalty(caseFile) is not { } penalty || discussion.DetermineNeed(caseFile, penalty, db.Today) is not { Why: { } why } need)
        {
            var (min, ownRule) = discussion.GetThreshold(caseFile, db.Today);
            var explanation = caseFile.Notice is null
                ? $"罚款和没收合计 {FormatYuan(min)}以上等情形须讨论。{shortageNote}"
                : "告知的处罚没有达到须讨论的标准。";
            return new("集体讨论", "集体讨论暂不需要", explanation, ownRule ? ownRuleLabel : DiscussionLaw.Article);
        }
        return new(
            "集体讨论",
            shortageNote.Length > 0 ? "集体讨论须有 2 名负责人" : "须经集体讨论",
            $"{why}。{shortageNote}",
            need.OwnRule ? ownRuleLabel : DiscussionLaw.Article
        )
        {
            Lacks = shortageNote.Length > 0 ? $"还缺 {2 - staff.Voters.Count} 名负责人" : null,
            Path = shortageNote.Length > 0 ? PeoplePath : null,
        };
    }
}
