namespace Qingjian.Cases.Discretion.Sheets;

/// <summary>Turns the formula that a province gives for all its sheets of grades into the formula of one sheet. It is written in words, such as
/// 下限+(上限-下限)×((第一项÷5)^2+平均((其他÷5)^2))×50%. A formula with an unknown word is rejected.</summary>
/// <param name="Formula">The formula, written with the ids of the sheet's factors.</param>
/// <param name="Averaged">The zero-based indexes of the factors that appear in a mean or a sum.</param>
internal sealed partial record GradeFormula(string Formula, IReadOnlyList<int> Averaged)
{
    /// <summary>Most characters of a formula in words.</summary>
    public const int MaxLength = 200;

    private const string FactorSuffix = "(?:裁量)?(?:因素|因子|要素)?的?(?:裁量)?(?:等级)?(?:数值)?",
        FinePrefix = "(?:法定)?(?:处罚|罚款)?(?:金额|数额|幅度)?的?";

    [GeneratedRegex("(?:(?:罚款|处罚)(?:金额|数额)?|X)=(?<formula>[^;。=]*?)(?=[,;。]|其中|式中|$)")]
    private static partial Regex FormulaPattern { get; }

    [GeneratedRegex("(?<![A-Za-z])(?<letter>[A-WYZ])(?:[:=为]|表示|指)(?<meant>[^,;。]+)")]
    private static partial Regex LegendPattern { get; }

    [GeneratedRegex($"{FinePrefix}(?:(?<low>下限|最低)|上限|最高)(?:罚款|处罚)?(?:金额|数额|额)?")]
    private static partial Regex RangeEndPattern { get; }

    [GeneratedRegex($"(?<which>其他|其余|各项?|(?=裁量|等级)){FactorSuffix}的?(?:(?<mean>平均[值数])|之和|总和)")]
    private static partial Regex WordedAggregatePattern { get; }

    [GeneratedRegex($"(?<which>首要|第一项|其他|各项){FactorSuffix}")]
    private static partial Regex FactorPattern { get; }

    [GeneratedRegex(@"(?<how>平均|合计)\((?<each>(?:[^()]|(?<open>\()|(?<-open>\)))*?)(?(open)(?!))\)")]
    private static partial Regex AggregatePattern { get; }

    [GeneratedRegex(@"(?<number>[0-9]{1,3}(?:\.[0-9]{1,4})?)%")]
    private static partial Regex PercentPattern { get; }

    [GeneratedRegex(@"LOW|HIGH|首要|第一项|其他|各项|平均|合计|[-+*/^().0-9]")]
    private static partial Regex KnownTokenPattern { get; }

    /// <summary>Finds the single formula in a remark, with its letters replaced by their meanings; null if the remark has none or several.</summary>
    public static string? FindInRemark(string remark)
    {
        var text = SheetFigures.NormaliseCell(NormalisePowers(remark));
        if (FormulaPattern.Matches(text) is not [var only])
            return null;
        var meaningByLetter = LegendPattern
            .Matches(text)
            .DistinctBy(each => each.Groups["letter"].Value)
            .ToDictionary(each => each.Value[0], each => each.Groups["meant"].Value);
        return string.Concat(only.Groups["formula"].Value.Select(sign => meaningByLetter.GetValueOrDefault(sign) ?? $"{sign}"));
    }

    /// <summary>Why a formula in words cannot be read, whatever the sheet; null where all its words are known.</summary>
    public static string? CheckWording(string written) =>
        written.Length > MaxLength ? $"公式不能超过{MaxLength}个字。"
        : KnownTokenPattern.Replace(Normalise(written), "") is { Length: > 0 } unknownText
            ? $"公式中的“{unknownText}”无法识别。可以用下限、上限、第一项、首要、平均(其他)、平均(各项)、合计(各项)、数字、加减乘除和乘方。"
        : null;

    /// <param name="written">The formula in words.</param>
    /// <param name="count">How many factors the sheet has.</param>
    /// <param name="leading">The index of the factor that the sheet calls 首要; -1 for none.</param>
    public static Outcome<GradeFormula> BuildForSheet(string written, int count, int leading)
    {
        if (CheckWording(written) is { } fault)
            return RefuseFormula(fault);
        var text = Normalise(written);
        var (usesLeading, usesFirst) = (text.Contains("首要", StringComparison.Ordinal), text.Contains("第一项", StringComparison.Ordinal));
        if (usesLeading && (leading < 0 || usesFirst))
            return RefuseFormula("公式用到首要因素，但表中未注明首要因素。请在该因素的名称后注明“首要”；如各表都是第一项，公式中请填写“第一项”。");
        var (singleIndex, averaged) = (
            usesLeading ? leading
            : usesFirst ? 0
            : -1,
            new List<int>()
        );
        text = AggregatePattern.Replace(text, ExpandAggregate).Replace(usesLeading ? "首要" : "第一项", $"F{singleIndex + 1}", StringComparison.Ordinal);
        if (!text.All(char.IsAscii) || text.Contains("()", StringComparison.Ordinal))
            return RefuseFormula("公式中的“其他”“各项”须写在平均(…)或合计(…)的括号中；用到“其他”的，公式中须有“第一项”或“首要”，表中须有两个以上因素。");
        return averaged.Append(singleIndex).Where(at => at >= 0).Distinct().Count() < count
            ? RefuseFormula("公式未使用表中的全部因素，请核对。")
            : new GradeFormula(text, [.. averaged.Where(at => at != singleIndex)]);

        string ExpandAggregate(Match over)
        {
            var each = over.Groups["each"].Value;
            var word = each.Contains("各项", StringComparison.Ordinal) ? "各项" : "其他";
            if (!each.Contains(word, StringComparison.Ordinal) || (word == "其他" && singleIndex < 0))
                return over.Value;
            var indexes = Enumerable.Range(0, count).Where(at => word == "各项" || at != singleIndex).ToList();
            averaged.AddRange(indexes);
            var terms = indexes.Select(at => each.Replace(word, $"F{at + 1}", StringComparison.Ordinal));
            return over.Groups["how"].Value == "平均" ? $"mean({string.Join(',', terms)})" : $"({string.Join('+', terms)})";
        }
    }

    // Normalises the different notations that provinces use for the same formula.
    private static string Normalise(string written)
    {
        var text = Tables
            .TableWords.NormaliseOperators(SheetFigures.NormaliseCell(NormalisePowers(written)))
            .Replace('[', '(')
            .Replace(']', ')')
            .Replace('{', '(')
            .Replace('}', ')');
        text = RangeEndPattern.Replace(text[(text.IndexOf('=', StringComparison.Ordinal) + 1)..], end => end.Groups["low"].Success ? "LOW" : "HIGH");
        text = WordedAggregatePattern.Replace(text, all =>
            $"{(all.Groups["mean"].Success ? "平均" : "合计")}({(all.Value.StartsWith('其') ? "其他" : "各项")})"
        );
        return PercentPattern.Replace(FactorPattern.Replace(text, "${which}"), share =>
            (decimal.Parse(share.Groups["number"].ValueSpan, CultureInfo.InvariantCulture) / 100).ToString(CultureInfo.InvariantCulture)
        );
    }

    private static string NormalisePowers(string text) => text.Replace("²", "^2", StringComparison.Ordinal).Replace("的平方", "^2", StringComparison.Ordinal);

    private static Refusal RefuseFormula(string why) => Refusal.Of("discretion-formula", why);
}
