using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.Law;

namespace Qingjian.Cases.Ordinary.Parties;

/// <summary>What age and mental capacity mean for a penalty (处罚法 arts 30, 31).</summary>
internal static partial class Liability
{
    /// <summary>The ids of the items in <c>law/leniency/liability</c>.</summary>
    public const string Child = "child",
        Youth = "youth",
        Incapable = "incapable",
        Impaired = "impaired";

    public const string AgeArticle = "行政处罚法第三十条",
        CapacityArticle = "行政处罚法第三十一条",
        ChildCondition = "当事人行为时已满十四周岁",
        YouthCondition = "当事人行为时不满十八周岁的，从轻或减轻处罚";

    private const string CapacityDoubt = "案卷提到精神疾病或智力残疾。请核对当事人行为时能否辨认、控制自己的行为，有无鉴定意见（行政处罚法第三十一条）。";

    public static readonly Rule<(Case Case, Violation One)> NotChild = new(
        "party-child",
        ChildCondition,
        AgeArticle,
        it => it.Case.Party.IsChildOn(it.One.ActTo),
        "按身份证号码，当事人行为时不满十四周岁，不予行政处罚。请在调查报告中不建议处罚，由负责人“作出不予处罚决定”；如号码有误，请“补正当事人信息”。"
    );

    /// <summary>The rules for a proposed, notified or decided penalty.</summary>
    public static readonly Rule<Proposal>[] Rules =
    [
        NotChild.ForEach<Proposal>(ListPunished),
        new Rule<(Case Case, Violation One)>(
            "youth-not-lighter",
            YouthCondition,
            AgeArticle,
            it => it.Case.Party.IsMinorOn(it.One.ActTo) && it.One.Assessment is { Adjustment: not ("从轻" or "减轻") },
            "按身份证号码，当事人行为时不满十八周岁，应当从轻或减轻处罚。请重新“裁量”；如调查报告已经提交，须先“退回补充调查”。"
        )
            .ForEach<Proposal>(ListPunished)
            .When(it => it.Penalty.Fine is not null && it.Case.Daily is null),
    ];

    [GeneratedRegex("精神(?:病|疾病|障碍|分裂|残疾|异常|失常)|智力(?:残疾|障碍|低下)|智障|痴呆|(?:无|限制|限定)(?:民事行为|责任)能力|不能(?:辨认|控制)自己")]
    private static partial Regex CapacityPattern { get; }

    [GeneratedRegex("未成年|[小中]学生|(?<![0-9])(?:1[0-7]|[1-9])周?岁|(?<![二三四五六七八九])十[一二三四五六七]?周?岁")]
    private static partial Regex MinorityPattern { get; }

    /// <summary>Whether an item of a list concerns only human beings.</summary>
    public static bool IsPersonal(string itemId) => itemId is Child or Youth or Incapable or Impaired;

    /// <summary>Whether words about a party raise the question of its mental capacity.</summary>
    public static bool QuestionsCapacity(Party party, IEnumerable<string> texts) => party.CountsAs() == PartyKind.Person && texts.Any(CapacityPattern.IsMatch);

    /// <summary>Lists the doubt about the party's capacity that these words of the file raise, if they do.</summary>
    public static IEnumerable<string> ListCapacityDoubts(Party party, IEnumerable<string> texts) => QuestionsCapacity(party, texts) ? [CapacityDoubt] : [];

    /// <summary>Lists what legal review has to look at before this party is punished.</summary>
    public static IEnumerable<string> ListDoubts(Case caseFile, IReadOnlyList<CaseEvidence> evidence)
    {
        var party = caseFile.Party;
        var ageDoubts = caseFile
            .Violations()
            .Where(one => party.IsChildOn(one.ActFrom) != party.IsChildOn(one.ActTo) || party.IsMinorOn(one.ActFrom) != party.IsMinorOn(one.ActTo))
            .Select(one => caseFile.PrefixViolation(one.Number, "当事人在行为期间年满十四周岁或十八周岁。请核对此前的部分已经不予处罚，或从轻、减轻处罚。"));
        List<string> texts = [caseFile.AllFacts(), .. evidence.Select(piece => piece.Name + piece.Proves)];
        if (party.CountsAs() == PartyKind.Person && party.FindAge(caseFile.ActTo) is null && texts.Exists(MinorityPattern.IsMatch))
            ageDoubts = ageDoubts.Append("案卷提到未成年人，而当事人的证件号码不含出生日期。请核对其行为时的年龄（行政处罚法第三十条）。");
        return ageDoubts.Concat(ListCapacityDoubts(party, texts));
    }

    /// <summary>What a decision without a penalty orders the guardian to do; null if it needs no guardian.</summary>
    public static string? DescribeGuardianDuty(IReadOnlyList<CaseGround> grounds) =>
        grounds.Any(each => each.ItemId == Incapable) ? "严加看管和治疗"
        : grounds.Any(each => each.ItemId == Child) ? "加以管教"
        : null;

    /// <summary>Whether the party acted as a minor, by the identity number or by an established ground.</summary>
    public static async Task<bool> ActedAsMinor(MattersDb db, Case caseFile, CancellationToken ct) =>
        caseFile.Party.CountsAs() == PartyKind.Person
        && (
            caseFile.Violations().Any(one => caseFile.Party.IsMinorOn(one.ActFrom))
            || await db.Set<CaseGround>().AnyAsync(each => each.CaseId == caseFile.Id && (each.ItemId == Child || each.ItemId == Youth), ct)
        );

    private static IEnumerable<((Case, Violation), string)> ListPunished(Proposal it) =>
        from one in it.Penalty.IsNone() ? [] : it.Case.PunishedViolations(it.Penalty)
        select ((it.Case, one), it.Case.PrefixViolation(one.Number, ""));
}
