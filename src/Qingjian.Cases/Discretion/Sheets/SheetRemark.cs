using Qingjian.Judgement.Discretion;

namespace Qingjian.Cases.Discretion.Sheets;

/// <summary>Reads what the remark below a sheet says of rounding and of factors that do not apply.</summary>
internal static partial class SheetRemark
{
    private static readonly (string Word, RoundingWay Way)[] Ways =
    [
        ("向下", RoundingWay.Down),
        ("舍去", RoundingWay.Down),
        ("舍弃", RoundingWay.Down),
        ("四舍五入", RoundingWay.Nearest),
        ("向上", RoundingWay.Up),
    ];

    [GeneratedRegex("取整|舍去|舍弃|四舍五入")]
    private static partial Regex RoundingPattern { get; }

    [GeneratedRegex("罚款|处罚金额|计算结果")]
    private static partial Regex FinePattern { get; }

    // An amount in a formula, such as ×100万元, is not a rounding unit.
    [GeneratedRegex("(?:到|至|按|按照|以|不足|舍去|舍弃)[“\"]?[一1]?(?<unit>万|千|百|十|0{1,4}|(?=元))[”\"]?(?:元|位|取整)")]
    private static partial Regex UnitPattern { get; }

    [GeneratedRegex("不涉及[^。;]*不(?:计入|计算|参与|纳入)")]
    private static partial Regex LeftOutPattern { get; }

    /// <summary>The rule of rounding; null unless the remark names one way and one unit.</summary>
    public static FineRounding? ParseRounding(string remark)
    {
        var roundingText = ExtractRoundingText(remark);
        var ways = Ways.Where(each => roundingText.Contains(each.Word, StringComparison.Ordinal)).Select(each => each.Way).Distinct().ToList();
        var units = UnitPattern.Matches(roundingText).Select(each => ToYuan(each.Groups["unit"].Value)).Distinct().ToList();
        return (ways, units) is ([var way], [var unit]) ? new(way, unit) : null;
    }

    /// <summary>Warns the person who confirms the sheet about a rounding rule that could not be read. Empty for any other remark.</summary>
    public static IEnumerable<string> ListWarnings(string remark) =>
        ExtractRoundingText(remark).Length > 0 && ParseRounding(remark) is null
            ? ["备注提到取整，但无法识别方向或单位。请在“取整”一栏选定，否则罚款精确到元。"]
            : [];

    /// <summary>Whether a factor that does not apply to a case is left out.</summary>
    public static bool OmitsInapplicable(string remark) => LeftOutPattern.IsMatch(SheetFigures.NormaliseCell(remark));

    private static string ExtractRoundingText(string remark) =>
        string.Join(
            '。',
            SheetFigures.NormaliseCell(remark).Split('。', ';').Where(sentence => RoundingPattern.IsMatch(sentence) && FinePattern.IsMatch(sentence))
        );

    private static int ToYuan(string unit) =>
        unit switch
        {
            "万" or "0000" => 10_000,
            "千" or "000" => 1_000,
            "百" or "00" => 100,
            "十" or "0" => 10,
            _ => 1,
        };
}
