using Qingjian.Cases.Ordinary.Law;
using Qingjian.Judgement.Causes;

namespace Qingjian.Cases.Ordinary.Papers;

/// <summary>The wording of a paper about its legal basis: the tier, the range, further penalties and the orders that the article requires of the
/// bureau.</summary>
internal static partial class BasisText
{
    private const string Ordinary = "一般情形";

    [GeneratedRegex("责令(?:停[产工业]整[治顿](?:或者停[产工业]整治)?|暂停施工|停业$|停止生产、使用)")]
    private static partial Regex Halt { get; }

    /// <summary>The tier and its range of fines, with base and result where it is counted; nothing where the tier has no fine.</summary>
    public static string Range(LawChoice law)
    {
        var tier = law.Chosen.Terms();
        if (tier.Fine is not { } fine || (fine.Min ?? fine.Max) is null)
            return "";
        var when = tier.When is null or Ordinary ? "该行为" : $"该行为适用“{tier.When}”一档，";
        var whose = law.Chosen.Responsible is null ? when : $"{(tier.When is null or Ordinary ? "" : when)}对责任人员";
        var said = $"{whose}{(fine.Order == Ordered.May ? "依法可以处罚款，" : "")}法定罚款{(fine.Min == fine.Max ? "数额" : "幅度")}为{fine.InWords()}";
        if (law.Counted is not { } counted || (fine.BaseName() ?? fine.UnitName()) is null || law.Range() is not { Max: { } max } range)
            return $"{said}。";
        var from = fine.BaseName() is { } name ? $"{name}为{Yuan(counted)}" : $"共{UserInput.Trimmed(counted)}{fine.UnitName()}";
        var result =
            range.Min == max ? Yuan(max)
            : range.Min > 0 ? $"{Yuan(range.Min)}至{Yuan(max)}"
            : $"{Yuan(max)}以下";
        return $"{said}；本案{from}，据此计算为{result}。";
    }

    /// <summary>A kind of penalty as the article of one of the violations words it: 责令停工整治 for 责令停产整治.</summary>
    public static string Worded(string kind, IEnumerable<Violation> violations)
    {
        if (kind is "禁止从业" or "限制从业" or "一定时期内不得申请行政许可")
            return violations.Select(one => Ban(one, kind)).OfType<string>().FirstOrDefault() is { } terms ? $"{kind}（{terms}）" : kind;
        var when = violations.Select(one => Providing(one, kind)?.When).OfType<string>().FirstOrDefault() ?? "";
        return kind switch
        {
            PenaltyKinds.Stop or "责令停产停业" when Halt.Match(when) is { Success: true } own => own.Value,
            PenaltyKinds.Goods when when.StartsWith("没收", StringComparison.Ordinal) => when,
            _ => kind,
        };
    }

    /// <summary>A sentence citing the article for each of a violation's penalties other than the fine; empty if all rest on the fine's article.</summary>
    public static string Further(Violation one, IEnumerable<string> kinds)
    {
        var articles = kinds
            .Select(kind => (Kind: kind, Terms: Providing(one, kind)))
            .Where(each => each.Terms is not null)
            .GroupBy(each => each.Terms!.Article ?? one.Law!.Chosen.PenaltyLaw, each => Worded(each.Kind, [one]))
            .ToList();
        if (articles.TrueForAll(same => same.Key == one.Law!.Chosen.PenaltyLaw))
            return "";
        return $"{string.Join('；', articles.Select(same => $"{string.Join('、', same)}的依据是{CaseText.Article(same.Key)}"))}。";
    }

    /// <summary>What the articles have the bureau order beyond 责令改正, as sentences.</summary>
    public static string Orders(IEnumerable<LawCandidate?> bases) =>
        string.Concat(
            bases
                .OfType<LawCandidate>()
                .Where(basis => basis.Orders is not null)
                .Select(basis => $"{CaseText.Article(basis.PenaltyLaw)}对该行为规定的处理措施是：{Passages.Ended(basis.Orders!)}")
                .Distinct()
        );

    /// <summary>The activities that the articles require to stop at once, e.g. 停止建设; null if there are none.</summary>
    public static string? Stopped(IEnumerable<LawCandidate?> bases)
    {
        var stops = bases
            .Select(basis => basis?.Orders?.Split('，', '；')[0].Replace("立即", "", StringComparison.Ordinal) ?? "")
            .Where(first => first.StartsWith("责令停止", StringComparison.Ordinal))
            .Select(first => first["责令".Length..]);
        return string.Join('、', stops.Distinct()) is { Length: > 0 } said ? said : null;
    }

    /// <summary>Describes the consequences of not obeying an order to rectify. If an article is not known, all consequences are listed as possible.</summary>
    public static string Defied(IReadOnlyList<LawCandidate?> bases)
    {
        string?[] means =
        [
            bases.Any(basis => basis?.DailyFine != false) ? "按日连续处罚" : null,
            May(PenaltyKinds.Limit) ? "责令限制生产" : null,
            May(PenaltyKinds.Stop) ? "责令停产整治" : null,
        ];
        return string.Join('、', means.OfType<string>()) is { Length: > 0 } said
            ? $"拒不改正的，依法可以{said}或者采取其他措施。"
            : "拒不改正的，我局将依法处理。";

        bool May(string kind) => bases.Any(basis => basis?.Terms().Further.Any(each => each.Kinds.Contains(kind)) != false);
    }

    // The scope and duration of a ban. An aggravated ban whose condition is met replaces the ordinary one.
    private static string? Ban(Violation one, string kind) =>
        one.Law is { } law
            ? law.Chosen.Terms().Further.Where(each => each.Kinds.Contains(kind) && law.Holds(each, defied: false)).MaxBy(each => each.If)?.When
            : null;

    // Finds the provision for a kind of penalty, preferring one whose condition is met.
    private static FurtherPenalty? Providing(Violation one, string kind) =>
        one.Law is { } law ? law.Chosen.Terms().Further.Where(each => each.Kinds.Contains(kind)).MinBy(each => !law.Holds(each, defied: false)) : null;

    private static string Yuan(decimal amount) => $"{PaperWords.Figures(new Money(decimal.Round(amount, 2)))}元";
}
