namespace Qingjian.Matters.Permits;

internal enum AmountMatch
{
    [Label("低于实测", Tone.Near)]
    Understated,

    [Label("报告未填", Tone.Blue)]
    Blank,

    [Label("高于实测", Tone.Blue)]
    Higher,

    [Label("相符", Tone.Good)]
    Agrees,

    /// <summary>The total of a plant includes outlets without a logger, so it may well be higher.</summary>
    [Label("不低于实测")]
    NotBelow,

    /// <summary>Too little to be listed as a gap, but a large share of a small amount, as with metals.</summary>
    [Label("量小，偏低", Tone.Blue)]
    SlightlyLower,

    [Label("数据不足", Tone.Paused)]
    TooFewData,

    [Label("未录入", Tone.Paused)]
    NotEntered,

    [Label("没有实测", Tone.Paused)]
    Unmeasured,
}

/// <summary>A reported amount beside the measured one, in tonnes.</summary>
/// <param name="Measured">The sum of the valid hours; null without any. Missing hours can only make it too small.</param>
/// <param name="Substituted">The amount that the rules substitute for the other hours. It never makes a report count as understated.</param>
/// <param name="ValidPercent">Valid hours among all hours of the period in which the outlet was not stopped.</param>
internal sealed record ComparedAmount(
    string Place,
    string Factor,
    string FactorName,
    decimal? Reported,
    decimal? Measured,
    decimal? Substituted,
    decimal? ValidPercent
)
{
    public required AmountMatch Match { get; init; }

    /// <summary>许可年排放量 of the measured outlets, where each has one; only in a report on a whole year.</summary>
    internal decimal? Permitted { get; init; }

    // Whether the report is within the permit while the measurement exceeds it. The percentage tolerance does not apply then.
    private bool HidesExcess => Permitted > 0 && Reported <= Permitted && Measured > Permitted;

    /// <summary>Rounds tonnes for sentences and lists. An amount of a few grams is not rounded to zero.</summary>
    public static decimal RoundTonnes(decimal? tonnes) => UserInput.TrimZeros(Math.Round(tonnes.GetValueOrDefault(), tonnes < 0.001m ? 9 : 4));

    public AmountMatch Judge(PermitChecks rule)
    {
        if (Measured is not { } measured)
            return AmountMatch.Unmeasured;
        if (Reported is not { } reported)
            return AmountMatch.Blank;
        var tolerance = Math.Max(rule.LeastGapTonnes, measured * rule.TolerancePercent / 100);
        return measured - reported > (HidesExcess ? rule.LeastGapTonnes : tolerance) ? AmountMatch.Understated
            : measured - reported > measured * rule.TolerancePercent / 100 ? AmountMatch.SlightlyLower
            : ValidPercent < rule.EnoughValidPercent ? AmountMatch.TooFewData
            : reported - measured - Substituted <= tolerance ? AmountMatch.Agrees
            : Place == ReportedAmount.Plant ? AmountMatch.NotBelow
            : AmountMatch.Higher;
    }

    public string Describe() =>
        $"{Place}{FactorName}报告{RoundTonnes(Reported)}吨，自动监测有效数据累计{RoundTonnes(Measured)}吨"
        + $"（有效数据占整个报告期的{ValidPercent:0.#}%，联网以前的小时计为缺失），少{RoundTonnes(Measured - Reported)}吨"
        + (HidesExcess ? $"，实测已超过{(Place == ReportedAmount.Plant ? "有实测的排放口合计的" : "")}许可年排放量{RoundTonnes(Permitted)}吨" : "");
}
