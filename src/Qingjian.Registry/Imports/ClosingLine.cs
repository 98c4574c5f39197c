namespace Qingjian.Registry.Imports;

/// <summary>Detects lines of signatures and totals, which appear among or below the rows of a list but are not data rows, whichever columns they
/// fill.</summary>
internal static partial class ClosingLine
{
    private const string Roles =
        "(填表|填报|制表|编制|审核|复核|校核|校对|审批|审定|批准|签发|经办|负责|联系|统计|监测|检测|分析|采样|记录|报告|报出|报送|上报|打印|盘点)(人员?|单位|部门|日期|时间|电话|方式)?"
        + "|(单位|部门|科室|主要|分管|主管|技术|质量)(负责人|领导)|领导|法定代表人|授权签字人|电话|日期|单位|签字|签名|盖章|公章";

    /// <summary>The word by which the line is reported to the sender; null for any other row.</summary>
    public static string? Detect(IReadOnlyList<string> cells)
    {
        var filled = cells.Select(UserInput.TextOrEmpty).Where(cell => cell.Length > 0).Select(UserInput.NameKey).ToList();
        if (filled.Count == 0 || cells.Any(cell => cell.Length >= 400))
            return null;
        if (filled.Find(cell => Sum().IsMatch(cell)) is { } sum && filled.TrueForAll(cell => cell == sum || Amount().IsMatch(cell)))
            return Sum().Match(sum).Groups["word"].Value;
        if (filled is [var only] && End().IsMatch(only))
            return only;
        var labels = filled.ConvertAll(cell => Label().Match(cell));
        // Each cell is a label, the name after a label, or the day of signing.
        var isSignatureLine = filled
            .Index()
            .All(cell => labels[cell.Index].Success || Signing().IsMatch(cell.Item) || (cell.Index > 0 && labels[cell.Index - 1].Success));
        var found = labels.FindAll(label => label.Success);
        return isSignatureLine && (found.Count > 1 || found.Exists(label => label.Groups["mark"].Success)) ? found[0].Groups["word"].Value : null;
    }

    [GeneratedRegex(
        @"^(?<word>.{0,8}?(合计|总计|小计|共计|累计|汇总)|.?平均值?|.?均值|最大值|最小值|样本数|有效(样本|数据|小时)个?数|.{0,2}排放总量|[日月年]排放量)(\([^()]*\))?:?([0-9.,]+.{0,3})?$"
    )]
    private static partial Regex Sum();

    [GeneratedRegex(@"^([共¥]?-?[0-9][0-9.,]*(%|万?元|[家个件台套条项人次吨])?|[零壹贰叁肆伍陆柒捌玖拾佰仟万亿]+[元圆].{0,5})$")]
    private static partial Regex Amount();

    [GeneratedRegex(@"^[(\-—*]*(以下空白|以下无正文|本页以下空白|报告结束)[)\-—*]*$")]
    private static partial Regex End();

    [GeneratedRegex($@"^\(?(?<word>{Roles})\)?((?<mark>\(?(签字|签名|签章|盖章|公章)\)?:?.*|:.*))?$")]
    private static partial Regex Label();

    [GeneratedRegex(@"^([0-9]{4})?年[0-9]{0,2}月[0-9]{0,2}日$|^[0-9]{4}-[0-9]{2}-[0-9]{2}$")]
    private static partial Regex Signing();
}
