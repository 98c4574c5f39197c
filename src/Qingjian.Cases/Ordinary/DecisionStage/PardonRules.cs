using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.NoticeStage;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Cases.Ordinary.Rounds;
using Qingjian.Judgement.Discretion;

namespace Qingjian.Cases.Ordinary.DecisionStage;

/// <summary>A decision without a penalty as the head entered it, with the grounds that the file holds.</summary>
internal sealed record Pardon(CaseWork Work, DecideNoPenalty.Request Request, IReadOnlyList<CaseGround> Established)
{
    public Case Case => Work.Case;

    public string Words => UserInput.Text(Request.Basis);

    /// <summary>The violations that meet no established item of pardon.</summary>
    public List<Violation> ListUncovered() =>
        [.. Case.Violations().Where(one => !Established.Any(each => each.Violation == one.Number && each.IsPardon() && each.ItemId != CaseGround.Unlisted))];

    /// <summary>The ground for those violations: the chosen one, or else the one that the report or the typed words name. Null if none is needed or
    /// given.</summary>
    public PardonGround? FindGround() =>
        Request.Ground == PardonGround.NoViolation || ListUncovered().Count > 0
            ? Request.Ground ?? (Case.Report is { NoViolation: true } ? PardonGround.NoViolation : PardonGrounds.Read(Words))
            : null;
}

/// <summary>Holds a decision without a penalty against the file. What the file contradicts is refused, and what the officers have not established needs
/// evidence and legal review (处罚法 arts 30, 31, 33, 57).</summary>
internal sealed partial class PardonRules(GroundsOnFile groundsOnFile, IDiscretionServices weighing)
{
    private const string Article = "行政处罚法第五十七条";

    /// <summary>The subject holds the answers to the hearing that come with the decision.</summary>
    public static readonly Rule<(Case Case, IReadOnlyList<ArgumentFinding> AtHearing)> NoFaultNotAccepted = new(
        "no-fault-accepted",
        "没有采纳当事人“没有主观过错”的意见",
        "行政处罚法第三十三条第二款",
        it => it.Case.Notice?.Penalty.Parts?.Any(part => part.Pardon is not null) != true && AcceptsNoFault(it.Case, it.AtHearing),
        "已经采纳当事人没有主观过错的意见，不能再予处罚。请“作出不予处罚决定”；如只涉及其中一项违法行为，请退回调查后“适用清单事项”。"
    );

    [GeneratedRegex("(?:法|法典|条例|办法|规定)》?第[0-9一二三四五六七八九十百千零]+条")]
    private static partial Regex CitationPattern { get; }

    public Rule<Pardon>[] Rules =>
        [
            new(
                "required",
                "每项违法行为都有不予处罚的法定情形",
                Article,
                it => it.ListUncovered().Count > 0 && (it.FindGround() is not { } ground || !Enum.IsDefined(ground)),
                "请选择不予处罚的情形。"
            )
            {
                Field = "ground",
            },
            new(
                "required",
                "没有适用清单事项的，写明理由",
                Article,
                it => it.FindGround() is not null && it.Words.Length == 0 && it.Case.Report is not { NoViolation: true },
                "请填写不予处罚的依据和理由。"
            )
            {
                Field = "basis",
            },
            new(
                "pardon-uncited",
                "以其他情形不予处罚的，写明条款",
                Article,
                it => it.FindGround() == PardonGround.Other && !CitationPattern.IsMatch(it.Words),
                "以其他情形不予处罚时，须有法律、法规或规章的条款。请填写名称和条款，例如“某法第十条”。"
            )
            {
                Field = "basis",
            },
            groundsOnFile.StillHold.For<Pardon>(it => new Proposal(it.Work, new(Warning: false, Fine: null, []))),
            new("ground-contradicted", "所选的情形和所写的理由不与案卷相反", Article, CheckNotContradicted) { Field = "basis" },
            new("pardon-unproven", "及时改正、没有主观过错有案卷材料证明", "行政处罚法第三十三条", CheckProven) { Field = "basis" },
            new("pardon-unreviewed", "不予处罚的情形未经承办人查实，或案卷另有疑点的，已经法制审核", Article, it =>
                !it.Case.LegalReviewStands() && ExplainReviewNeed(it) is { } why ? $"{why}，须经法制审核才能不予处罚。请承办人“提请法制审核”。" : null
            ),
            new(
                "required",
                "有违法行为而不予处罚的，写明教育的内容",
                "行政处罚法第三十三条第三款",
                it => it.FindGround() != PardonGround.NoViolation && string.IsNullOrWhiteSpace(it.Request.Education),
                "请填写教育内容和改正情况。"
            )
            {
                Field = "education",
            },
            new("no-guardian", "因年龄、精神状况不予处罚的，责令监护人管教或看管", "行政处罚法第三十条、第三十一条", it =>
                it.FindGround() != PardonGround.NoViolation
                && Liability.DescribeGuardianDuty(it.Established) is { } duty
                && (UserInput.Line(it.Request.Guardian) is var guardian && (guardian.Length == 0 || guardian == it.Case.Party.Name))
                    ? $"不予处罚时须责令监护人{duty}。请填写监护人的姓名。"
                    : null
            )
            {
                Field = "guardian",
            },
        ];

    private static bool AcceptsNoFault(Case caseFile, IEnumerable<ArgumentFinding> atHearing) =>
        atHearing
            .Concat(caseFile.ListAnswersOnPresentFacts())
            .Any(each => each is { Accepted: true, Partly: not true, Argument: { } argument } && PardonGrounds.SaysNoFault(argument));

    private static string? ExplainReviewNeed(Pardon it) =>
        it.FindGround() switch
        {
            PardonGround.Lapsed => null,
            PardonGround.NoViolation => it.Case.Report is { NoViolation: true } report ? report.PardonDoubt : "调查报告认定了违法行为",
            _ => PardonDoubts.Find(it.Case, it.Established),
        };

    private async Task<string?> CheckNotContradicted(Pardon it)
    {
        var (ground, typed) = (it.FindGround(), PardonGrounds.Read(it.Words));
        if (ground == PardonGround.NoViolation)
            return it.Established.Any(PardonDoubts.PresumesViolation)
                ? "本案已适用的清单事项以违法行为成立为前提。如违法事实不能成立，请退回调查，撤回该清单事项。"
                : null;
        if (it.Case.Report is { NoViolation: true } || typed == PardonGround.NoViolation)
            return "调查报告或所写的理由认为违法事实不能成立，但所选情形以违法为前提。请改选情形；如不同意调查报告，请退回调查。";
        if (ground == PardonGround.Lapsed && it.ListUncovered().Exists(one => it.Work.Law.CheckLimitation(one.ActTo, one.FoundOn, one.Harm) is null))
            return "按案卷记载的行为终了日和发现日，本案未超过追责期限。如日期有误，请退回调查后重新“认定违法事实”。";
        // The typed words are printed, so they are held against the file whatever was chosen.
        foreach (var itemId in new[] { ground?.FindItemId(), typed?.FindItemId() }.OfType<string>().Distinct())
        foreach (var one in it.ListUncovered() is [_, ..] uncovered ? uncovered : it.Case.Violations())
            if (await groundsOnFile.FindContradiction(it.Work, one, itemId) is { } contradiction)
                return it.Case.PrefixViolation(one.Number, $"{contradiction}。不能以此为由不予处罚；如记载有误，请先更正。");
        return null;
    }

    private async Task<string?> CheckProven(Pardon it)
    {
        var evidence = await it.Work.LoadEvidence();
        if (it.FindGround() == PardonGround.NoFault)
            return AcceptsNoFault(it.Case, []) || it.Case.Hearing is { RecordedAt: not null } || evidence.Any(piece => piece.Point == ProofPoint.Defence)
                ? null
                : "案卷中没有证明当事人没有主观过错的材料。请退回调查，登记证据后“适用清单事项”。";
        if (it.FindGround()?.FindItemId() is null || it.Case.Report is { Ended: true } || evidence.Any(piece => piece.Point == ProofPoint.Correction))
            return null;
        var known = await weighing.ListKnownFacts(it.Case, it.ListUncovered()[0], fromAct: false, it.Work.Cancellation);
        return known.Any(each => each.Fact == KnownFact.Correction) ? null : "案卷中没有当事人已经改正的记录。请先“登记复查”，或退回调查，登记改正的证据。";
    }
}

/// <summary>What the pages and the inbox ask about a proposal of no penalty.</summary>
internal static class PardonReview
{
    /// <summary>Whether the proposal still needs legal review.</summary>
    public static bool AwaitsPardonReview(this Case caseFile) =>
        (caseFile.Report?.PardonDoubt is not null || caseFile.State == CaseState.LegalReview) && !caseFile.LegalReviewStands();
}
