using Qingjian.Cases.Ordinary.Parties;

namespace Qingjian.Cases.Ordinary;

/// <summary>Tells a clerical error from a change of what a paper decides (办法30 art 85). Each passage is compared before and after the correction, because a
/// single digit changes an amount.</summary>
internal static partial class DecisiveWords
{
    // This project set both numbers: how many characters a slip may have in a code or in the name of an item, and in the facts.
    private const int SlipInName = 2,
        SlipInFacts = 6;

    private const string Number =
        "[0-9〇零一二两三四五六七八九十百千万亿壹贰叁肆伍陆柒捌玖拾佰仟][0-9〇零一二两三四五六七八九十百千万亿壹贰叁肆伍陆柒捌玖拾佰仟,.]*";
    private const string Day = $"{Number}年{Number}月{Number}日";

    /// <summary>One passage of a paper as it stands, and as it reads once corrected.</summary>
    internal sealed record Passage(string Before, string After);

    [GeneratedRegex(
        $"(?<amount>[¥￥]{Number}|{Number}[余多]?[元圆角]|百分之{Number}|{Number}%|^[-+]?{Number}$)"
            + $"|(?<basis>《[^《》]*(?:法|法典|条例|规定|基准|标准|名录)》|第\\(?{Number}\\)?[条款项])"
            + $"|(?<act>行为的时间:[^;。]*)"
            + $"|(?<term>{Day}(?:以?前|起|止|{Number}时(?:{Number}分)?)|{Number}(?:个工作日|日|天|个月|年)以?内|(?:期限为?|延长){Number}(?:日|天|个月|年)|立即)"
            + "|(?<outcome>警告|通报批评|罚款|没收|暂扣|吊销|降低资质|限制|停产|停业|停止|关闭|拆除|禁止|恢复原状|拘留|查封|扣押|解除|撤销|责令"
            + "|从轻|减轻|从重|不予|免予|不?同意|未?通过|部分采纳|不?采纳|驳回|放弃|听证|复议|诉讼)"
    )]
    private static partial Regex DecisivePattern { get; }

    [GeneratedRegex($"{Day}|{Number}(?:(?i:mg|kg|dB|m[23²³])|毫克|千克|公斤|吨|倍|分贝|立方米|平方米|小时|天|次|台|套|桶)")]
    private static partial Regex FigurePattern { get; }

    [GeneratedRegex("[不未无]|没有")]
    private static partial Regex NegationPattern { get; }

    // The name of a review body or a court can be corrected, but only into another such name.
    [GeneratedRegex("(?:政府|法院|生态环境[厅部]|管理委员会|行政公署)(?=申请行政复议|提起)")]
    private static partial Regex RemedyBodyPattern { get; }

    /// <summary>The passages of a paper that contain the wrong words.</summary>
    public static List<Passage> ListPassages(Paper paper, string wrong, string right) =>
        [
            .. from text in ListTexts(paper)
            where text.Contains(wrong, StringComparison.Ordinal)
            select new Passage(Normalise(text), Normalise(text.Replace(wrong, right, StringComparison.Ordinal))),
        ];

    /// <summary>The texts of a paper's frozen content.</summary>
    public static IEnumerable<string> ListTexts(Paper paper) =>
        PaperContent
            .FromJson(paper.Content)
            .Blocks.SelectMany<Block, string?>(block =>
                block switch
                {
                    Paragraph paragraph => [paragraph.Text],
                    Form form => form.Rows.SelectMany(row => row.Fields).SelectMany(field => new[] { field.Label, field.Value, field.Signature }),
                    DataTable table => table.Rows.SelectMany(row => row),
                    SignOff sign => [sign.Agency, PaperWords.Of(sign.Date)],
                    SignatureLines lines => lines.Lines,
                    _ => [],
                }
            )
            .OfType<string>();

    /// <summary>Names the part of the decision that the correction changes, in Chinese; null if it changes none.</summary>
    public static string? NameChangedPart(Case caseFile, Paper paper, Passage passage)
    {
        (string Group, string Word)[] parts =
        [
            ("amount", "数额"),
            ("basis", "法律依据"),
            ("act", "违法行为的时间"),
            ("term", "期限"),
            ("outcome", "处理的内容"),
        ];
        var changedPart = parts.FirstOrDefault(part => !ListWords(passage.Before, part.Group).SequenceEqual(ListWords(passage.After, part.Group))).Word;
        if (changedPart is not null)
            return changedPart;
        if (passage.Before == Normalise(PaperWords.Of(paper.PrintedOn)) || Replaces(passage, caseFile.Agency.Name, allowedSlip: 0))
            return "作出的机关或日期";
        // Two other characters already name a sister firm, unless they have only changed places.
        var slipInParty = caseFile.Party.Kind != PartyKind.Person && passage.Before.Order().SequenceEqual(passage.After.Order()) ? SlipInName : 1;
        if (Replaces(passage, caseFile.Party.Name, slipInParty) || Replaces(passage, caseFile.Party.CreditCode, SlipInName))
            return "当事人";
        if (RemedyBodyPattern.Count(passage.After) < RemedyBodyPattern.Count(passage.Before))
            return "救济的途径";
        if (ChangesListedThing(paper, passage))
            return "清单所列的对象";
        return
            StatesFacts(caseFile, passage)
            && (CountEdits(passage) > SlipInFacts || NegationPattern.Count(passage.Before) != NegationPattern.Count(passage.After))
            ? "认定的违法事实"
            : null;
    }

    /// <summary>The first day or quantity that the correction brings in and that none of the file's texts contains; null if there is none.</summary>
    public static string? FindUnfoundedFigure(IEnumerable<Passage> passages, IEnumerable<string> fileTexts)
    {
        var knownFigures = fileTexts.SelectMany(text => ListFigures(Normalise(text))).ToHashSet();
        return passages
            .SelectMany(passage => ListFigures(passage.After).Except(ListFigures(passage.Before)))
            .FirstOrDefault(figure => !knownFigures.Contains(figure));
    }

    private static string Normalise(string text) => UserInput.ToHalfWidth(string.Concat(text.Where(symbol => !char.IsWhiteSpace(symbol))));

    private static IEnumerable<string> ListWords(string text, string group) =>
        DecisivePattern.Matches(text).Where(match => match.Groups[group].Success).Select(match => match.Value);

    private static IEnumerable<string> ListFigures(string text) => FigurePattern.Matches(text).Select(match => match.Value);

    // Whether a name no longer stands in the passage, and more than a slip has changed.
    private static bool Replaces(Passage passage, string? name, int allowedSlip) =>
        name is { Length: > 0 }
        && passage.Before.Split(Normalise(name)).Length - passage.After.Split(Normalise(name)).Length is > 0 and var replacedCount
        && CountEdits(passage) > allowedSlip * replacedCount;

    // A list of what is seized or preserved has the columns 名称 and 数量, and the running text repeats its lines.
    private static bool ChangesListedThing(Paper paper, Passage passage)
    {
        var lines = (
            from table in PaperContent.FromJson(paper.Content).Blocks.OfType<DataTable>()
            where table.Rows is [[_, "名称", "数量", ..], ..]
            from row in table.Rows.Skip(1)
            select (Name: Normalise(row[1]), Quantity: Normalise(row[2]))
        ).ToList();
        var namesThing = lines.Exists(line => passage.Before.Contains(line.Name, StringComparison.Ordinal));
        return lines.Exists(line => passage.Before == line.Quantity)
            || (namesThing && (CountEdits(passage) > SlipInName || !ListFigures(passage.Before).SequenceEqual(ListFigures(passage.After))));
    }

    // A paper words the beginning of the facts anew, so their last clause identifies the passage.
    private static bool StatesFacts(Case caseFile, Passage passage) =>
        caseFile
            .Violations()
            .Select(one => Normalise(one.Facts).Split([',', '。', ';'], StringSplitOptions.RemoveEmptyEntries).LastOrDefault())
            .Any(clause => clause is not null && passage.Before.Contains(clause, StringComparison.Ordinal));

    // The Levenshtein distance.
    private static int CountEdits(Passage passage)
    {
        var previous = Enumerable.Range(0, passage.After.Length + 1).ToArray();
        foreach (var symbol in passage.Before)
        {
            var current = new int[previous.Length];
            current[0] = previous[0] + 1;
            for (var at = 1; at < current.Length; at++)
                current[at] = Math.Min(Math.Min(previous[at], current[at - 1]) + 1, previous[at - 1] + (symbol == passage.After[at - 1] ? 0 : 1));
            previous = current;
        }
        return previous[^1];
    }
}
