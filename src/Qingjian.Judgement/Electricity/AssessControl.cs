using System.Globalization;

namespace Qingjian.Judgement.Electricity;

/// <summary>What an order demands.</summary>
public enum ControlMeasure
{
    /// <summary>Production stops.</summary>
    [Label("停产")]
    Stop = 1,

    /// <summary>Production is limited to a share of the baseline.</summary>
    [Label("限产")]
    Limit = 2,
}

/// <summary>How far an order was carried out.</summary>
public enum ControlResult
{
    /// <summary>已执行.</summary>
    Executed = 1,

    /// <summary>部分执行.</summary>
    Partly = 2,

    /// <summary>未执行.</summary>
    NotExecuted = 3,

    /// <summary>数据不足: too few data arrived, and those are within the allowed amount.</summary>
    Insufficient = 4,

    /// <summary>无基准: too few normal days before.</summary>
    NoBaseline = 5,
}

/// <summary>One day of one enterprise under an order.</summary>
/// <param name="Result">How far it was carried out.</param>
/// <param name="AllowedKwh">What was allowed in the hours of the order; null without baseline.</param>
/// <param name="Say">Chinese, with numbers.</param>
public sealed record ControlFinding(ControlResult Result, decimal? AllowedKwh, string Say);

/// <summary>Compares the electricity used for production with an ordered stop or limit (停限产核查).</summary>
public static class AssessControl
{
    /// <summary>Assesses one day.</summary>
    /// <param name="measure">Stop or limit.</param>
    /// <param name="limit">Share of the baseline that a limited plant may use, 0 to 1; ignored for a stop.</param>
    /// <param name="baseline">kWh a day; null when there is none.</param>
    /// <param name="used">The energy used in the hours of the order on this day.</param>
    /// <param name="hours">Hours of the day under the order, above 0, at most 24.</param>
    /// <param name="rule">The rule in force.</param>
    public static ControlFinding AssessDay(ControlMeasure measure, decimal limit, decimal? baseline, Energy used, decimal hours, ElectricityRule rule)
    {
        var hasNoData = used is { Kwh: 0, Covered: 0 };
        if (baseline is not { } dailyBaseline || dailyBaseline <= 0)
            return new(
                ControlResult.NoBaseline,
                AllowedKwh: null,
                $"{(hasNoData ? "没有用电数据" : $"用电{FormatNumber(used.Kwh)}千瓦时")}；此前正常生产日不足，没有基准，不作认定"
            );
        var baselineForHours = dailyBaseline * hours / 24m;
        var allowed = decimal.Round(measure == ControlMeasure.Stop ? rule.StopShare * baselineForHours : (limit + rule.LimitTolerance) * baselineForHours, 1);
        var demand =
            measure == ControlMeasure.Stop
                ? $"停产，允许不超过基准的{FormatPercent(rule.StopShare)}"
                : $"限产至{FormatPercent(limit)}，另允许{FormatPercent(rule.LimitTolerance)}误差";
        var periodText = hours < 24 ? $"{hours:0.#}小时内" : "当日";
        if (hasNoData)
            return new(ControlResult.Insufficient, allowed, $"{periodText}没有用电数据；{demand}（{FormatNumber(allowed)}千瓦时）；不作认定");
        var explanation =
            $"{periodText}用电{FormatNumber(used.Kwh)}千瓦时，为基准{FormatNumber(baselineForHours)}千瓦时的{FormatPercent(used.Kwh / baselineForHours)}；{demand}（{FormatNumber(allowed)}千瓦时）";
        if (used.Kwh <= allowed)
            return used.Covered < rule.CoveredShare
                ? new(ControlResult.Insufficient, allowed, $"{explanation}；数据只覆盖{FormatPercent(used.Covered)}，不作认定")
                : new(ControlResult.Executed, allowed, $"{explanation}，已执行");
        var reduced = baselineForHours > allowed ? (baselineForHours - used.Kwh) / (baselineForHours - allowed) : 0;
        return reduced >= rule.PartlyShare
            ? new(ControlResult.Partly, allowed, $"{explanation}，完成应压减量的{FormatPercent(reduced)}，部分执行")
            : new(ControlResult.NotExecuted, allowed, $"{explanation}，{(reduced > 0 ? $"只完成应压减量的{FormatPercent(reduced)}" : "没有压减")}，未执行");
    }

    /// <summary>The whole order, from its days; null while no day can be assessed.</summary>
    public static ControlResult? AssessOrder(IEnumerable<ControlResult> days)
    {
        var decided = days.Where(day => day is ControlResult.Executed or ControlResult.Partly or ControlResult.NotExecuted).Distinct().ToList();
        return decided.Count switch
        {
            0 => null,
            1 => decided[0],
            _ => ControlResult.Partly,
        };
    }

    private static string FormatNumber(decimal number) => number.ToString("0.#", CultureInfo.InvariantCulture);

    private static string FormatPercent(decimal share) => $"{(share * 100).ToString("0.#", CultureInfo.InvariantCulture)}%";
}
