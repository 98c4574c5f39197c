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
        People = "/opening/people";

    /// <summary>The proposed penalty or, before the report, the assessed fine or else the statutory minimum. Null while none of these is known.</summary>
    public static Penalty? Expected(Case caseFile)
    {
        if (caseFile.LatestPenalty() is { } proposed)
            return proposed;
        var fines = caseFile.Violations().Select(one => one.Assessment?.Confirmed.Yuan ?? one.Law?.Range()?.Min ?? 0).ToList();
        return fines.Sum() is > 0 and var sum
            ? new(false, new Money(sum), [])
            {
                Parts = fines.Count > 1 ? fines.ConvertAll(fine => new PenaltyPart(fine > 0 ? new Money(fine) : null, null)) : null,
            }
            : null;
    }

    /// <summary>Lists the later steps, those with something missing first.</summary>
    public async Task<IReadOnlyList<LaterStep>> Of(Case caseFile, CaseDesks.Staff staff, bool legalReview, CancellationToken ct)
    {
        if (!(caseFile.State is CaseState.Filing or CaseState.Suspended || CaseStateMachine.Undecided.Contains(caseFile.State)) || caseFile.LatestPenalty()?.IsNone() == true)
            return [];
        var unfit = await services.Unfit(caseFile.Agency, ct);
        LaterStep?[] all =
        [
            caseFile.Review is null && staff.Names[CaseDesks.Reviewer] is []
                ? new("案件审查", "须有调查人员以外的审查人员", "现在没有人能审查本案。请管理员给调查人员以外的一人加上“案件审查”岗位。", $"{Rules}第三十八条")
                {
                    Lacks = "还没有审查人员",
                    Path = People,
                }
                : null,
            caseFile.Notice is null ? Hearing(caseFile) : null,
            Recheck(caseFile),
            caseFile.LegalReviewStands() ? null : LegalReview(caseFile, staff, legalReview),
            caseFile.DiscussionStands() ? null : Discussion(caseFile, staff),
            unfit is null
                ? new("决定", "决定书须写明缴款方式和救济途径", "缴款银行、复议机关和法院已经填好。", "行政处罚法第五十九条")
                : new("事先告知", "机关信息还不全", unfit.Message, "行政处罚法第五十九条") { Lacks = "机关信息不全", Path = unfit.Path },
        ];
        return [.. all.OfType<LaterStep>().OrderBy(each => each.Lacks is null)];
    }

    private static string Yuan(decimal amount) => $"{amount.ToString("#,0.##", CultureInfo.InvariantCulture)} 元";

    private LaterStep Hearing(Case caseFile)
    {
        var (threshold, limit) = (law.Threshold(caseFile.Division, db.Today), services.Clocks.Limits(db.Today)["statement"].LimitOnPaper);
        var whose = caseFile.Party.Form == PartyForm.IndividualBusiness ? "个体工商户按公民的标准，" : "";
        var from = $"{whose}罚款 {Yuan(threshold.For(caseFile.Party.CountsAs()))}以上的可以要求听证。送达后{limit}内不作决定。";
        var heavy = Expected(caseFile) is { } penalty && threshold.Heavy(caseFile.Party.CountsAs(), penalty) is not null;
        return new("事先告知", heavy ? "告知书须写明听证权" : "决定前须事先告知", from, threshold.Source);
    }

    private static LaterStep? Recheck(Case caseFile) =>
        caseFile.Rectification is { ReinspectedOn: null } order
            ? new("决定", "决定前宜先复查", $"改正期限到{BeijingTime.InChinese(order.Due)}，还没有复查。改正情况会影响罚款数额。", null)
            : null;

    private static LaterStep LegalReview(Case caseFile, CaseDesks.Staff staff, bool needed)
    {
        const string article = $"{Rules}第四十九条";
        var nobody = staff.Names[CaseDesks.Legal] is [];
        var to = nobody ? "现在没有人能审核：须另有一人担任“法制审核”，已申请的请局领导批准。" : $"届时送{staff.Of(CaseDesks.Legal)}。";
        return needed
            ? new(
                "法制审核",
                "须经法制审核",
                $"{CaseGuards.LegalReviewNeeded(caseFile) ?? "有易被撤销的疑点"}。{to}",
                CaseGuards.LegalReviewOrdered(caseFile) is null ? null : article
            )
            {
                Lacks = nobody ? "还没有法制审核人员" : null,
                Path = nobody ? People : null,
            }
            : new("法制审核", "法制审核暂不需要", $"经过听证或者案情复杂的须审核，{to}", article);
    }

    private LaterStep Discussion(Case caseFile, CaseDesks.Staff staff)
    {
        const string own = "本局规定";
        var heads =
            staff.Voters.Count == 0 ? "名单上还没有负责人" : $"名单上现在只有{string.Concat(staff.Voters.Take(1).Select(each => each.Title + each.Name))}";
        var few = staff.Voters.Count < 2 ? $"{heads}，请管理员补登副局长，不必开账号。" : "";
        if (Expected(caseFile) is not { } penalty || discussion.Of(caseFile, penalty, db.Today) is not { Why: { } why } need)
        {
            var (min, ownRule) = discussion.Least(caseFile, db.Today);
            var from = caseFile.Notice is null ? $"罚款和没收合计 {Yuan(min)}以上等情形须讨论。{few}" : "告知的处罚没有达到须讨论的标准。";
            return new("集体讨论", "集体讨论暂不需要", from, ownRule ? own : DiscussionLaw.Article);
        }
        return new("集体讨论", few.Length > 0 ? "集体讨论须有 2 名负责人" : "须经集体讨论", $"{why}。{few}", need.OwnRule ? own : DiscussionLaw.Article)
        {
            Lacks = few.Length > 0 ? $"还缺 {2 - staff.Voters.Count} 名负责人" : null,
            Path = few.Length > 0 ? People : null,
        };
    }
}
