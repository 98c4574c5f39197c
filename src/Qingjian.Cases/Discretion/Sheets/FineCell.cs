using Qingjian.Judgement.Discretion;

namespace Qingjian.Cases.Discretion.Sheets;

/// <summary>One fine of a cell such as 责令改正，处十万元以上三十万元以下罚款，对个人处五千元罚款.</summary>
/// <param name="OfPersons">Whether the fine is imposed on persons, in addition to the fine on the firm.</param>
/// <param name="Read">The fine's amounts and their unit; null if they cannot be read.</param>
/// <param name="Fault">Why the amounts cannot be read.</param>
internal sealed partial record FineCell(bool OfPersons, (FineBand Band, string Figures)? Read, string? Fault)
{
    private static readonly string[] PersonWords = ["个人", "人员", "负责人", "法定代表人", "责任人"];

    [GeneratedRegex("[;。]|(?<!以上),(?![0-9]{3})")]
    private static partial Regex ClauseSeparator { get; }

    [GeneratedRegex("[0-9](?:千?元|万|倍|%)")]
    private static partial Regex AmountPattern { get; }

    [GeneratedRegex("每[^;。]*(?:增加|加处|加罚|递增)")]
    private static partial Regex IncrementPattern { get; }

    [GeneratedRegex("^[^()]*[(](?<unit>万元|元|倍|%)[)]$")]
    private static partial Regex HeadingUnitPattern { get; }

    /// <summary>Whether the text is about the persons responsible for a firm.</summary>
    public static bool MentionsPersons(string words) => PersonWords.Any(words.Contains) && !words.Contains("对单位", StringComparison.Ordinal);

    /// <summary>Whether a cell holds an amount of money or a fine in times or per cent.</summary>
    public static bool HasAmount(string cell, string heading) =>
        WithHeadingUnit(cell, heading) is var text && AmountPattern.IsMatch(text) && (text + heading).AsSpan().IndexOfAny("元万罚") >= 0;

    /// <summary>The fines of a cell; none where it only warns or orders.</summary>
    /// <param name="cell">The cell's text as in the sheet.</param>
    /// <param name="heading">The column's heading, which may give the unit of bare figures.</param>
    public static List<FineCell> ParseFines(string cell, string heading)
    {
        var (text, fines, ofPersons) = (WithHeadingUnit(cell, heading), new List<FineCell>(), MentionsPersons(heading));
        // A range with increments is rejected, because its midpoint would be an amount that the table does not intend.
        if (IncrementPattern.IsMatch(text))
            return [new(ofPersons, Read: null, "罚款区间之内另有逐项累加的规则，不能按区间的平均值计算。请将该行按累加的结果拆成几行，或按模板写成公式。")];
        foreach (var clause in ClauseSeparator.Split(text))
        {
            ofPersons = MentionsPersons(clause) || (ofPersons && !clause.Contains("对单位", StringComparison.Ordinal));
            if (!AmountPattern.IsMatch(clause))
                continue;
            var read = SheetFigures.ParseBand(clause);
            var fault =
                read is null ? $"罚款“{clause}”无法识别，请按“2万元以上4万元以下”“1万元以下”或“20万元”的格式填写。"
                : fines.Exists(each => each.OfPersons == ofPersons) ? "单元格中有两个罚款数额，请按情节分成两行。"
                : null;
            fines.Add(new(ofPersons, fault is null ? read : null, fault));
        }
        return fines.Count == 0 && (text.Contains("罚款", StringComparison.Ordinal) ? !text.Contains('不', StringComparison.Ordinal) : text.Any(char.IsDigit))
            ? [new(ofPersons, Read: null, $"罚款“{cell}”无法识别数额或单位，请按“2万元以上4万元以下”的格式填写。")]
            : fines;
    }

    private static string WithHeadingUnit(string cell, string heading)
    {
        var text = SheetFigures.ToDigits(cell);
        return text is [.., >= '0' and <= '9'] && HeadingUnitPattern.Match(SheetFigures.NormaliseCell(heading)) is { Success: true } match
            ? text + match.Groups["unit"].Value
            : text;
    }
}
