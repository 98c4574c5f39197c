using Qingjian.Judgement.Causes;

namespace Qingjian.Cases.Catalogue;

/// <summary>Suggests form values from the words that a lawyer selected in an article. It only fills in the form, which the lawyer reviews before
/// submitting.</summary>
internal static partial class ReadSelection
{
    private const int MaxLength = 1000;

    // The wordings that articles use for penalties, and the kinds that each means.
    private static readonly (string Words, string[] Kinds)[] Penalties =
    [
        ("警告", ["警告"]),
        ("通报批评", ["通报批评"]),
        ("没收[^，；。]*违法所得", ["没收违法所得"]),
        ("没收(?!违法所得(?!和|、|及))", ["没收非法财物"]),
        ("暂扣", ["暂扣许可证件"]),
        ("降低资质", ["降低资质等级"]),
        ("吊销", ["吊销许可证件"]),
        ("限制生产、停产整治", ["限制开展生产经营活动", "责令停产整治"]),
        ("(?<!限制生产、)停[产业工]整治", ["责令停产整治"]),
        ("停[业产](、|或者)关闭", ["责令停产停业", "责令关闭"]),
        ("责令关闭", ["责令关闭"]),
        ("责令(限期)?拆除", ["责令限期拆除"]),
    ];

    /// <param name="Fine">Null if the selection contains no range, or several.</param>
    /// <param name="If">The condition with which the selection begins.</param>
    /// <param name="When">That condition as worded in the selection.</param>
    /// <param name="Who">The responsible persons that the selection names.</param>
    internal sealed record Answer(StatutoryFine? Fine, Aggravation? If, string? When, string? Who, IReadOnlyList<FurtherPenalty> Further);

    [GeneratedRegex("(?<when>(?:(?<serious>情节(?:特别)?严重)|(?<defied>拒不|逾期[不未])|(?<harm>造成))[^，；。]*?)的，")]
    private static partial Regex ConditionPattern { get; }

    [GeneratedRegex("对(?<who>[^；。对]*(?:人员|负责人|代表人))")]
    private static partial Regex PersonsPattern { get; }

    [GeneratedRegex("处以?(?<of>[^，；。处]{2,20}?|所需处置费用)的?(?:[百千]分之|[0-9一二两三四五六七八九十]+(?:倍|[%％]))")]
    private static partial Regex FineBasePattern { get; }

    [GeneratedRegex("每(?<unit>[台辆次吨个艘件只头])")]
    private static partial Regex UnitPattern { get; }

    public static Ok<Answer> Handle(string? words) => TypedResults.Ok(ParseSelection(words is { Length: <= MaxLength } ? words : ""));

    public static Answer ParseSelection(string words)
    {
        var found = ConditionPattern.Match(words);
        Aggravation? kind =
            !found.Success ? null
            : found.Groups["serious"].Success ? Aggravation.Serious
            : found.Groups["defied"].Success ? Aggravation.Defied
            : Aggravation.Harm;
        var (when, clauses) = (ReadGroup(found, "when"), words.Split('，', '；', '。'));
        return new(
            ParseFine(words, clauses),
            kind,
            when,
            ReadGroup(PersonsPattern.Match(words), "who"),
            [
                .. from each in Penalties
                let clause = clauses.FirstOrDefault(part => Regex.IsMatch(part, each.Words))
                where clause is not null
                select new FurtherPenalty(each.Kinds, OrderOf(clause))
                {
                    If = kind,
                    When = when,
                    By = words.Contains("政府批准", StringComparison.Ordinal) && each.Kinds.Contains("责令关闭") ? ImposedBy.Government : null,
                },
            ]
        );
    }

    private static StatutoryFine? ParseFine(string words, string[] clauses)
    {
        if (WrittenAmount.FindAll(words) is not [var amount])
            return null;
        var clause = clauses.FirstOrDefault(each => WrittenAmount.FindAll(each).Count > 0) ?? words;
        var (baseName, unit) = (ReadGroup(FineBasePattern.Match(clause), "of"), ReadGroup(UnitPattern.Match(words), "unit"));
        var basis = amount.Unit switch
        {
            '%' => baseName?.Contains("总投资", StringComparison.Ordinal) == true ? "percent_of_total_investment" : "percent_of",
            '倍' => baseName?.Contains("处置费用", StringComparison.Ordinal) == true ? "times_of_disposal_cost" : "times_of",
            _ => unit is null ? "yuan"
            : unit == "次" ? "yuan_per_time"
            : "yuan_per",
        };
        var (hasUpperBound, hasLowerBound) = (clause.Contains("以下", StringComparison.Ordinal), clause.Contains("以上", StringComparison.Ordinal));
        var fine = new StatutoryFine
        {
            Min = amount.From ?? (hasUpperBound ? null : amount.To),
            Max = amount.From is null && hasLowerBound && !hasUpperBound ? null : amount.To,
            Basis = basis,
            Order = OrderOf(clause),
        };
        return CauseFaults.NeedsBaseName(fine) ? fine with { Of = amount.Unit == '元' ? unit : baseName } : fine;
    }

    private static Ordered OrderOf(string clause) => clause.Contains("可以", StringComparison.Ordinal) ? Ordered.May : Ordered.Shall;

    private static string? ReadGroup(Match match, string name) => match.Success ? match.Groups[name].Value : null;
}
