using Qingjian.Judgement.Measurements;
using Qingjian.Monitoring.Contract;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Devices.Laboratory;

/// <summary>Words a result and its verdict for papers, lists and histories.</summary>
internal static class ResultText
{
    /// <summary>A unit as people read it; empty for a number without a unit.</summary>
    public static string FormatUnit(string unit) => unit.Length > 0 ? UnitText.Format(unit) : "";

    /// <summary>The result with its verdict, as one sentence without a full stop.</summary>
    public static string Describe(ManualResult result)
    {
        var value = result is { Below: true, Value: 0 } ? result.ValueText : AddUnit(result.ValueText, result.Unit);
        var opening = $"{result.FactorName}{(char.IsAscii(result.FactorName[^1]) ? " " : "")}{value}";
        if (result.Verdict is not { Limit: { } limit, Outcome: MeasurementOutcome.Exceeded or MeasurementOutcome.Compliant } verdict)
            return $"{opening}，{(result.Outcome ?? MeasurementOutcome.Undecided).InChinese()}";
        var exceeded = verdict.Outcome == MeasurementOutcome.Exceeded;
        var cited = $"{(result.Noise is null ? LimitCitation.Format(limit) : limit.Source)}的限值{AddUnit(limit.Text, limit.Unit)}";
        string?[] parts =
        [
            opening,
            DescribeCompared(result, verdict, limit),
            limit.Lower is null ? $"{(exceeded ? "超过" : "未超过")}{cited}" : $"{(exceeded ? "不在" : "在")}{cited}之内",
            verdict.Multiple is { } multiple ? (multiple == 0 ? "超标不足0.001倍" : $"超标{FormatNumber(multiple)}倍{(result.Above ? "以上" : "")}")
            : exceeded && result.Noise is not null ? $"超标{FormatNumber(verdict.Compared!.Value - limit.Upper)} dB"
            : null,
        ];
        return string.Join('，', parts.OfType<string>());
    }

    /// <summary>The history of a result with its present state added, for a change that is about to be made.</summary>
    public static IReadOnlyList<EarlierMeasurement> ExtendHistory(ManualResult result, MeasurementChangeKind why, string by, DateTimeOffset now) =>
        [.. result.Earlier ?? [], new(now, by, why, Describe(result), result.ReportNo)];

    public static RecordedMeasurement ToRecorded(ManualResult result) =>
        new(
            result.Id,
            new(result.OriginKind, result.OriginId),
            result.InspectionId,
            result.Purpose,
            result.Division,
            result.EnterpriseId,
            result.EnterpriseName,
            UserInput.Optional(result.OutletId),
            result.OutletName,
            result.Medium,
            result.Sample,
            result.SampledAt,
            result.HourKnown,
            result.Mode,
            result.Factor,
            result.FactorName,
            result.ValueText,
            FormatUnit(result.Unit),
            result.ConvertedText,
            result.Oxygen,
            result.LimitText,
            result.Noise,
            result.Method,
            result.Laboratory,
            result.ReportNo,
            result.Verdict ?? new(MeasurementOutcome.Undecided, "该结果尚未判定。"),
            Describe(result),
            result.Earlier ?? []
        );

    // Names the value that was compared, unless that is the result itself.
    private static string? DescribeCompared(ManualResult result, MeasurementVerdict verdict, CitedLimit limit)
    {
        if (verdict.Compared is not { } compared)
            return null;
        var isResult = result.Value * Judgement.Limits.Units.FindRatio(result.Unit, limit.Unit) == compared;
        var name =
            verdict.Samples > 1 ? $"{verdict.Samples}个样品的均值"
            : verdict.OfPeak ? "最大声级"
            : isResult ? null
            : result.Noise is not null ? (result.Noise.Background is null ? "修约后" : "修正后")
            : "折算浓度";
        return name is null ? null : name + AddUnit(FormatNumber(compared), limit.Unit);
    }

    private static string AddUnit(string figure, string unit) => $"{figure} {FormatUnit(unit)}".TrimEnd();

    private static string FormatNumber(decimal number) => number.ToString(Math.Abs(number) < 0.01m ? "0.########" : "0.####", CultureInfo.InvariantCulture);
}
