using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Ambient.Sites;

/// <summary>Reads a measured value as stations and laboratories write it into a cell.</summary>
internal static partial class ValueText
{
    private static readonly HashSet<string> MissingWords =
    [
        "NAN",
        "NONE",
        "*",
        "---",
        "缺",
        "缺测",
        "缺失",
        "缺数",
        "未测",
        "未监测",
        "未采样",
        "无效",
        "审核无效",
        "带标记",
        "不合理",
        "断流",
        "静风",
        "C",
    ];

    // The 16 compass points, clockwise from north.
    private static readonly string[] WindNames =
    [
        "N 北",
        "NNE 北东北 北北东 东北偏北",
        "NE 东北",
        "ENE 东东北 东北东 东北偏东",
        "E 东",
        "ESE 东东南 东南东 东南偏东",
        "SE 东南",
        "SSE 南东南 南南东 东南偏南",
        "S 南",
        "SSW 南西南 南南西 西南偏南",
        "SW 西南",
        "WSW 西西南 西南西 西南偏西",
        "W 西",
        "WNW 西西北 西北西 西北偏西",
        "NW 西北",
        "NNW 北西北 北北西 西北偏北",
    ];

    /// <summary>Returns null if the cell has no value or an error was reported for it.</summary>
    /// <param name="defaultUnit">The unit of a number that is written without one.</param>
    public static SiteValue? Read(Cells cells, string title, FactorRule factor, string defaultUnit)
    {
        var text = UserInput.ToHalfWidth(cells.Text(title));
        var word = text.ToUpperInvariant();
        if (text.Length == 0)
            return null;
        if (MissingWords.Contains(word))
            return KeepUncounted(storedValue: null, "缺测", why: null);
        if (MarkPattern().Match(word) is { Success: true } marked)
            return KeepFlawed(marked.Groups["mark"].Value is "L" or "ND" ? ValueFlaw.Undetected : ValueFlaw.Flagged);
        if (factor.Unit == "°" && Array.FindIndex(WindNames, names => names.Split(' ').Contains(word.TrimEnd('风'))) is >= 0 and var sixteenth)
            return AcceptValue(new(sixteenth * 22.5m, text), Bound.Exact);

        if (cells.Reading(title) is not { } read)
            return null;
        if (read.Value is not { } number)
            return KeepFlawed(read.Bound == Bound.Below ? ValueFlaw.Undetected : ValueFlaw.Flagged);
        var unit = read.Unit.Length > 0 ? read.Unit : defaultUnit;
        if (factor.Read(read.Bound == Bound.Below ? number / 2 : number, unit) is not { } value)
            return ReportError($"单位{unit}不能换算为{factor.Name}的单位，请核对。");
        if (value.Flaw is null)
            return AcceptValue(read.Bound == Bound.Exact ? value : value with { Sent = text }, read.Bound);
        if (number >= 0 && number is not (999 or 999.9m) && !FactorRule.IsFiller(number))
            return ReportError($"{factor.Name}不可能是{value.Number ?? number}{factor.Unit}，请核对数值和表头的单位。如表头未注明单位，可在列对应中选择。");
        return KeepUncounted(storedValue: null, "缺测", $"不是{factor.Name}的测值。");

        SiteValue AcceptValue(SiteValue counted, Bound bound)
        {
            cells.ReportFigure(title, FormattableString.Invariant($"{UserInput.TrimZeros(counted.Number ?? 0)}"), factor.Unit, Cells.DescribeBound(bound));
            return counted;
        }

        SiteValue? KeepFlawed(ValueFlaw flaw) => KeepUncounted(new(Number: null, text, flaw), flaw.InChinese(), "保留原文，不参与评价。");

        SiteValue? KeepUncounted(SiteValue? storedValue, string shown, string? why)
        {
            cells.ReportStored(title, shown, why);
            return storedValue;
        }

        SiteValue? ReportError(string message)
        {
            cells.AddFault(title, message);
            return null;
        }
    }

    // 35(H), (RM): the mark of an instrument or a reviewer.
    // The unit of the heading may follow; a detection limit with its unit is read as a figure.
    [GeneratedRegex(@"^(-?[\d.]+)?\s*\((?<mark>(?!N\))[A-Z]{1,3})\)((?<!\((L|ND)\)) .+)?$")]
    private static partial Regex MarkPattern();
}
