using System.Globalization;

namespace Qingjian.Judgement.Exceedance;

/// <summary>One Chinese sentence that an enterprise understands.</summary>
internal static class Sentence
{
    internal static string DescribeHour(string name, HourValue hour, Comparison.Result comparison, string? because) =>
        Describe($"{BeijingTime.HourInChinese(hour.Start)}，{name}小时", comparison, because);

    internal static string DescribeDay(string name, DateOnly day, Comparison.Result comparison, string? because) =>
        Describe($"{BeijingTime.InChinese(day)}，{name}日", comparison, because);

    private static string Describe(string opening, Comparison.Result comparison, string? because)
    {
        if (comparison.Outcome == VerdictOutcome.NotJudged)
            return $"{opening}值不作超标判定：{because}。";
        var limit = comparison.Limit!;
        var unit = limit.Unit.Length == 0 ? "" : " " + FormatUnit(limit.Unit);
        var kind = comparison.ValueKind switch
        {
            "zs-avg" or "converted" => "均值（折算）",
            "min" => "最小值",
            "max" => "最大值",
            _ => "均值",
        };
        var value = $"{opening}{kind}{Comparison.FormatValue(comparison.Value!.Value)}{unit}";
        var limitText = limit.Range.Low is null ? $"限值{limit.Text}{unit}（{limit.Name}）" : $"{limit.Text}的范围（{limit.Name}）";
        var multipleText = comparison.Multiple is { } multiple
            ? string.Create(CultureInfo.InvariantCulture, $"，超出{VerdictJson.FormatNumber(multiple)}倍")
            : "";
        return comparison switch
        {
            { Outcome: VerdictOutcome.Compliant } when limit.Range.Low is null => $"{value}，未超过{limitText}，达标。",
            { Outcome: VerdictOutcome.Compliant } => $"{value}，在{limitText}之内，达标。",
            { Outcome: VerdictOutcome.Exceeded } when limit.Range.Low is null => $"{value}，超过{limitText}{multipleText}。",
            { Outcome: VerdictOutcome.Exceeded } => $"{value}，不在{limitText}之内，超标。",
            { Reason: "ultra-low" } => $"{value}，超过超低排放要求{limitText}{multipleText}；此为政策承诺，作预警，不据以认定违法。",
            { Reason: "water-hour" } => $"{value}，超过日均{limitText}{multipleText}；废水小时值只作预警，以日均值判定。",
            { Reason: "incinerator-hour" } => $"{value}，超过{limitText}{multipleText}；焚烧设施的小时均值不作为认定超标的依据，请立即调整工况并说明原因。",
            { Reason: "water-temperature-unknown" } => $"{value}，超过{limitText}{multipleText}；因水温缺失，不能确定适用的限值，作预警。",
            _ => $"{value}，不在{limitText}之内；小时均值在范围内，作预警。",
        };
    }

    internal static string FormatUnit(string unit) => unit.Replace("m3", "m³", StringComparison.Ordinal).Replace("ug", "μg", StringComparison.Ordinal);
}
