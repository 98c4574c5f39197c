using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Cases.Ordinary.ResponsiblePersons;
using Qingjian.Judgement.Deadlines;
using Qingjian.Judgement.Discretion;
using Qingjian.Judgement.Forms;
using static Qingjian.Platform.Documents.Papers.Passages;

namespace Qingjian.Cases.Ordinary.Papers;

/// <summary>Passages that several papers of a case share, each taken from the file and typed nowhere else.</summary>
internal static partial class CaseText
{
    [GeneratedRegex("[0-9]+")]
    private static partial Regex Numbers { get; }

    [GeneratedRegex("[（(][^）)]*[）)]")]
    private static partial Regex Remark { get; }

    /// <summary>Name, code, representative and address of the party, one line each.</summary>
    public static IEnumerable<Block> PartyLines(Party party, string word = "当事人")
    {
        yield return Flush($"{word}{(party.Kind == PartyKind.Person || party.Unnamed() ? "姓名" : "名称")}：{party.Name}");
        foreach (var (label, value) in party.Particulars())
            yield return Flush($"{label}：{value}");
    }

    /// <summary>Facts, then the evidence list with name, day, provider and what each proves.</summary>
    /// <param name="some">The violations that the paper is about; null for all.</param>
    public static IEnumerable<Block> FactsAndEvidence(Case caseFile, IReadOnlyList<CaseEvidence> evidence, string opening, IReadOnlyList<Violation>? some = null)
    {
        List<Violation> told = [.. (some ?? caseFile.Violations()).Select((one, at) => one with { Number = at + 1 })];
        // The act is that of the firm, for which the responsible person answers.
        if (caseFile.Party.Post is { } post)
            opening = opening.Replace(PartyAddress.Either, "", StringComparison.Ordinal) + post.Firm;
        if (told is [var only])
        {
            yield return Body(
                opening.Length == 0 ? Ended(only.Facts)
                : AsInspection(only.Facts, caseFile.Party) is { } whole ? Ended(whole)
                : opening + Ended(AfterSubject(only.Facts, caseFile.Party))
            );
            yield return Body($"上述行为的{WhenAndWhere(only)}");
        }
        else
        {
            yield return Body($"{(opening.Length > 0 ? opening : "当事人")}有下列违法行为：");
            foreach (var one in told)
                yield return Body($"（{ChineseNumber.Of(one.Number)}）{Ended(one.Facts)}该行为的{WhenAndWhere(one)}");
        }
        foreach (var line in PersonsLaw.Answering(caseFile))
            yield return line;
        if (evidence.Count == 0)
            yield break;
        yield return Body("以上事实，有下列证据证明：");
        foreach (var (item, index) in evidence.Select((e, i) => (e, i + 1)))
            yield return Body(
                $"{index}．{item.Name}（{PaperWords.Of(item.TakenOn)}由{item.Provider}{Obtained(item)}），证明{Ended(Proved(told, item, caseFile.Party))}"
            );
    }

    /// <summary>The kinds and amounts of a penalty, numbered when there are several.</summary>
    /// <param name="caseFile">The case, whose articles have their own words for some kinds.</param>
    public static IEnumerable<Block> PenaltyLines(Penalty penalty, Case? caseFile = null)
    {
        var fined = penalty.Parts?.Count(part => part.Fine is not null) > 1 ? "合计罚款" : "罚款";
        var kinds = Kinds(penalty, PaperWords.Of, fined, caseFile?.Punished(penalty));
        return kinds.Select((kind, at) => Body(kinds.Count == 1 ? $"{kind}。" : $"{at + 1}．{kind}{(at == kinds.Count - 1 ? "。" : "；")}"));
    }

    /// <summary>The finding of the gains that are confiscated; nothing where none was written.</summary>
    public static IEnumerable<Block> Gains(Penalty penalty)
    {
        if (penalty.GainsFound is not { } found)
            yield break;
        var amount = penalty.Confiscated is { } gains ? $"据此认定违法所得为{PaperWords.Of(gains)}。" : "";
        yield return Body($"关于违法所得：{Ended(found)}{amount}");
    }

    /// <summary>What another body approves or decides, a sentence for each.</summary>
    /// <param name="penalty">The proposed, notified or decided penalty.</param>
    /// <param name="before">What stands before the step, e.g. 我局拟另行.</param>
    /// <param name="after">What follows it.</param>
    public static IEnumerable<Block> Referrals(Penalty penalty, string before, string after = "")
    {
        foreach (var each in penalty.Referred ?? [])
            yield return Body($"依据{each.Article}的规定，{before}{each.Step}{(each.When is null ? "" : $"（{each.When}）")}{after}。");
    }

    /// <summary>One line for forms and lists, e.g. 警告；罚款390000元.</summary>
    public static string PenaltyLine(Penalty penalty) =>
        Kinds(penalty, amount => $"{PaperWords.Figures(amount)}元") is [_, ..] kinds ? string.Join("；", kinds) : "不予行政处罚";

    /// <summary>What a penalty asks to be paid, e.g. 罚款和没收的违法所得; null where it asks for no money.</summary>
    public static string? Payable(Penalty penalty) =>
        penalty switch
        {
            { Fine: not null, Confiscated: not null } => "罚款和没收的违法所得",
            { Fine: not null } => "罚款",
            { Confiscated: not null } => "没收的违法所得",
            _ => null,
        };

    private static List<string> Kinds(Penalty penalty, Func<Money, string> written, string fined = "罚款", IReadOnlyList<Violation>? punished = null) =>
        [
            .. penalty.Warning ? [PenaltyKinds.Warning] : Array.Empty<string>(),
            .. penalty.Fine is { } fine ? [fined + written(fine)] : Array.Empty<string>(),
            .. penalty.Other.Select(kind =>
                kind == PenaltyKinds.Confiscation && penalty.Confiscated is { } gains
                    ? kind + written(gains)
                    : BasisText.Worded(kind, punished ?? []) + (TakenBy(penalty, kind) is { } taken ? $"：{taken}" : "")
            ),
        ];

    // The goods or the licence that a kind takes away; null where none is named.
    private static string? TakenBy(Penalty penalty, string kind) =>
        kind == PenaltyKinds.Goods ? penalty.Goods
        : PenaltyKinds.TakesLicence(kind) ? penalty.Licence
        : null;

    /// <summary>The circumstances that were weighed and the reason, as sentences of their own. An example table is never named as a basis.</summary>
    public static string Weighed(FineAssessment? assessment)
    {
        if (assessment is null)
            return "";
        var parts = new List<string>();
        if (assessment is { ExampleOnly: false, TableTitle.Length: > 0 })
            parts.Add($"依照《{assessment.TableTitle}》{(assessment.TableNumber is { Length: > 0 } number ? $"（{number}）" : "")}裁量");
        if (assessment.Choices.Select(choice => Circumstance(assessment, choice)).OfType<string>().ToList() is [_, ..] weighed)
            parts.Add($"综合考虑以下情节：{string.Join('；', weighed)}");
        parts.AddRange(assessment.Grounds);
        if (assessment.Adjustment.Length > 0)
            parts.Add($"予以{assessment.Adjustment}处罚");
        return $"{EarlierOffences(assessment)}{(parts.Count == 0 ? "" : $"{string.Join('，', parts)}。")}{FineAnnex.Computed(assessment)}"
            + $"裁量理由：{Ended(assessment.Reason)}"
            + (assessment.Deviation is { } deviation && deviation != assessment.Reason ? $"另考虑：{Ended(deviation)}" : "")
            + FineAnnex.Departed(assessment);
    }

    // The label of a grade lists alternatives that nobody has established, so it is only quoted as a grade, while what the file shows is stated as fact. An
    // example table's factors and grades are not printed, and the absence of complaints is not a circumstance of the case.
    private static string? Circumstance(FineAssessment assessment, FactorChoice choice)
    {
        if (choice.OptionId == DiscretionFactor.NotApplicable)
            return assessment.ExampleOnly ? null : $"本案不涉及{Bare(choice.FactorName)}";
        var grade = $"{Bare(choice.FactorName)}属于“{choice.OptionText}”一档";
        var fact = assessment.Known.FirstOrDefault(known => known.Said == choice.Source);
        if (assessment.ExampleOnly)
            return fact is null or { Fact: KnownFact.Complaints, Value: 0 } ? null : Told(fact);
        return fact is null ? grade : $"{Told(fact)}，{grade}";
    }

    // Earlier decisions are cited although no table counts them, unless the officer has graded them.
    private static string EarlierOffences(FineAssessment assessment) =>
        assessment.Known.FirstOrDefault(known => known is { Fact: KnownFact.Repeats, Value: > 1 }) is { } repeats
        && !assessment.Choices.Any(choice => choice.Source?.StartsWith(repeats.Said, StringComparison.Ordinal) == true)
            ? $"另查明，{Told(repeats)}。"
            : "";

    private static string Told(Known fact) =>
        fact.OnPaper
        ?? (
            fact is { Fact: KnownFact.Repeats, Sources: [_, ..] earlier } ? $"{fact.Said}（{string.Join('、', earlier.Select(each => each.Name))}）" : fact.Said
        );

    /// <summary>Describes the violated duty, the assessment and the legal basis. Several violations get a paragraph each, with its fine.</summary>
    /// <param name="conclusion">What follows from it, e.g. 我局决定对你（单位）作出如下行政处罚：</param>
    /// <param name="besides">A sentence on what else was weighed.</param>
    /// <param name="whose">E.g. 当事人的; empty for 上述.</param>
    public static IEnumerable<Block> Breach(Case caseFile, Penalty penalty, string conclusion, string besides = "", string whose = "")
    {
        if (caseFile.Violations() is [var only])
        {
            var doer = whose.Length > 0 ? whose : "上述";
            var further = BasisText.Further(only, penalty.Other.Concat(penalty.Warning ? [PenaltyKinds.Warning] : []));
            yield return Body($"{doer}行为违反了{Violated([only])}的规定。{LawText.Applied(caseFile, only, penalty)}");
            yield return Body($"{Range(caseFile, only)}{Weighed(only.Assessment)}{besides}{further}依据{Basis([only], penalty.OtherBasis)}的规定，{conclusion}");
            yield break;
        }
        foreach (var one in caseFile.Violations())
            yield return Body($"{whose}{one.Ordinal()}行为违反了{Violated([one])}的规定。{Follows(caseFile, one, penalty)}");
        var joined = Article($"生态环境行政处罚办法第55条第2款；{penalty.OtherBasis}");
        yield return Body($"{besides}以上各项分别裁量，依据{joined}的规定一并处理，{conclusion}");
    }

    // Describes the part of a penalty that applies to one of several violations.
    private static string Follows(Case caseFile, Violation one, Penalty penalty)
    {
        if (penalty.PardonOf(one.Number) is { } pardon)
            return $"{pardon}，对该项行为不予行政处罚，予以教育。";
        var fine = penalty.FineFor(one.Number);
        List<string> kinds =
        [
            .. (penalty.Parts?.ElementAtOrDefault(one.Number - 1)?.Kinds ?? []).Where(kind => kind == PenaltyKinds.Warning || penalty.Other.Contains(kind)),
        ];
        List<string> imposed =
        [
            .. fine is { } yuan ? [$"罚款{PaperWords.Of(yuan)}"] : Array.Empty<string>(),
            .. kinds.Select(kind => BasisText.Worded(kind, [one])),
        ];
        return imposed.Count == 0
            ? $"该项行为的处罚依据是{Basis([one])}。"
            : $"{LawText.Applied(caseFile, one, penalty)}{Range(caseFile, one)}{(fine is null ? "" : Weighed(one.Assessment))}{BasisText.Further(one, kinds)}"
                + $"依据{Basis([one])}的规定，应处{string.Join("，并处", imposed)}。";
    }

    // A daily fine is a multiple of the first fine, and has no range.
    private static string Range(Case caseFile, Violation one) => one.Law is { } law && caseFile.Daily is null ? BasisText.Range(law) : "";

    /// <summary>The duties that were broken, e.g. 《水污染防治法》第十条.</summary>
    public static string Violated(IEnumerable<Violation> violations) => Article(string.Join('；', violations.Select(one => one.Law?.Broken().ViolatedLaw)));

    /// <summary>Cites the articles that punish the violations, followed by any further articles.</summary>
    public static string Basis(IEnumerable<Violation> violations, string? further = null) =>
        Article(string.Join('；', violations.Select(one => one.Law?.Chosen.PenaltyLaw).Append(further)));

    /// <summary>生态环境法典第1107条；水法第2条第1款 becomes 《生态环境法典》第一千一百零七条、《水法》第二条第一款; each article once.</summary>
    public static string Article(string text) =>
        string.Join(
            '、',
            text.Split('；', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
                .Select(one =>
                {
                    var at = one.IndexOf('第', StringComparison.Ordinal);
                    var (law, place) = at > 0 ? (one[..at], one[at..]) : (one, "");
                    return $"《{law.Trim('《', '》')}》{Numbers.Replace(place, n => ChineseNumber.Of(int.Parse(n.ValueSpan, CultureInfo.InvariantCulture)))}";
                })
                .DistinctBy(one => one.Replace("中华人民共和国", "", StringComparison.Ordinal).Replace(" ", "", StringComparison.Ordinal))
        );

    /// <summary>Cites the source of a statutory time limit: 行政处罚法（2021修订）第61条；某办法第47条 becomes 《行政处罚法》第六十一条、《某办法》第四十七条.</summary>
    public static string Cited(DeadlineRule limit) => Article(Remark.Replace(limit.Source, ""));

    /// <summary>Why each step that the law orders is not taken, as sentences.</summary>
    public static IEnumerable<string> NotTaken(Case caseFile) =>
        caseFile.Forgone.Select(each =>
            $"未{(each.Article.Length > 0 ? "依" : "")}{each.Article}{each.Step}的理由（{each.ByName}，{PaperWords.Of(each.On)}）：{Ended(each.Reason)}"
        );

    public static string Officers(Case caseFile) => string.Join("、", caseFile.Investigators.Select(o => $"{o.Name}（执法证号：{o.Certificate}）"));

    public static string Names(Case caseFile) => string.Join("、", caseFile.Investigators.Select(o => o.Name));

    public static Paragraph Contact(Case caseFile) => Ending($"联系人：{Names(caseFile)}　联系电话：{caseFile.Agency.Phone}\n地址：{caseFile.Agency.Address}");

    /// <summary>Rights of review and suit.</summary>
    public static string Remedies(Agency agency, DeadlineTable limits) =>
        $"如不服本决定，可以自收到本决定书之日起{limits["review_apply"].LimitOnPaper}内向{agency.ReviewBody ?? $"{agency.Name}的本级人民政府"}申请行政复议，"
        + $"也可以自收到本决定书之日起{limits["litigation"].LimitOnPaper}内依法向{agency.Court ?? "人民法院"}提起行政诉讼。申请行政复议或者提起行政诉讼，不停止本决定的执行。";

    /// <summary>The remedies against an on-the-spot decision, for which review must come first (行政复议法 arts 23, 32).</summary>
    public static string ReviewFirst(Agency agency, DeadlineTable limits) =>
        $"如不服本决定，依据《行政复议法》第二十三条第一款第一项的规定，应当先申请行政复议：可以自收到本决定书之日起{limits["review_apply"].LimitOnPaper}内向"
        + $"{agency.ReviewBody ?? $"{agency.Name}的本级人民政府"}提出，也可以通过我局提交申请。对行政复议决定不服的，可以自收到复议决定书之日起"
        + $"{limits["suit_after_review"].LimitOnPaper}内依法向{agency.Court ?? "人民法院"}提起行政诉讼。申请行政复议或者提起行政诉讼，不停止本决定的执行。";

    // The bureau makes its records and photos; nobody hands them in.
    private static string Obtained(CaseEvidence item) =>
        item.Origin switch
        {
            "inspection" or "interview" => "制作",
            "photo" when item.Point != ProofPoint.Party => "拍摄",
            _ => "提供",
        };

    private const int LongPassage = 60;

    // Records often prove what the facts above already state at length, so the paper refers to those facts instead. A paper for a responsible person never
    // repeats them, because their 当事人 is the firm.
    private static string Proved(List<Violation> violations, CaseEvidence item, Party party)
    {
        if (item.CameWithClue())
            return "案件的来源";
        var text = FoundFacts.Of(item.Proves.StartsWith("证明", StringComparison.Ordinal) ? item.Proves[2..] : item.Proves);
        var told = violations.Find(one => Named(text).Contains(Named(one.Facts)) || Named(one.Facts).Contains(Named(text)));
        return (text.Length <= LongPassage && party.Post is null) || told is null ? text : $"上述{(violations.Count > 1 ? told.Ordinal() : "")}事实";

        string Named(string words) => words.Replace("当事人", party.Post?.Firm ?? party.Name, StringComparison.Ordinal).TrimEnd('。');
    }

    private static string WhenAndWhere(Violation one) =>
        $"时间：{PaperWords.Of(one.ActFrom)}{(one.ActTo == one.ActFrom ? "" : $"至{PaperWords.Of(one.ActTo)}")}；地点：{Ended(one.Place)}";

    /// <summary>The name of a factor without its remark.</summary>
    public static string Bare(string factor)
    {
        var at = factor.IndexOfAny(['(', '（']);
        return at > 0 ? factor[..at] : factor;
    }
}
