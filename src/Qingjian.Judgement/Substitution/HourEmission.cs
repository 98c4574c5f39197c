using Qingjian.Judgement.Exceedance;

namespace Qingjian.Judgement.Substitution;

/// <summary>Emission of one hour: what the logger reports (Cou, the value of record) and what follows from concentration and flow (the check).</summary>
/// <param name="Reported">kg as reported; null when the logger sends none.</param>
/// <param name="Recomputed">kg by formula; null without concentration or flow.</param>
public readonly record struct HourEmission(decimal? Reported, decimal? Recomputed)
{
    private const decimal Tolerance = 0.05m,
        MinDifference = 0.0001m;

    /// <summary>The value of record; the recomputed one where nothing was reported.</summary>
    public decimal? Kilograms => Reported ?? Recomputed;

    /// <summary>Reported and recomputed differ by more than 5 % of what was reported and by more than the last decimal sent.</summary>
    public bool Differs =>
        Reported is { } reported
        && Recomputed is { } recomputed
        && Math.Abs(reported - recomputed) > MinDifference
        && Math.Abs(reported - recomputed) > Tolerance * Math.Abs(reported);

    /// <summary>HJ 212-2017 D2.5 (33) for gas, D.1 for water.</summary>
    /// <param name="medium">Air or water.</param>
    /// <param name="reported">Cou in kg.</param>
    /// <param name="concentration">Measured, not converted: mg/m3 dry at standard state, or mg/L.</param>
    /// <param name="volume">Dry standard m3 of the hour, or m3 of water.</param>
    public static HourEmission Of(Medium medium, decimal? reported, decimal? concentration, decimal? volume) =>
        new(
            reported,
            concentration is { } value && volume is { } flow
                ? medium == Medium.Water
                    ? value * flow * 0.001m
                    : Conversion.HourAmount(value, flow)
                : null
        );

    private static bool IsOutOfControl(HourValue hour, DayRules rules) =>
        hour.Marks.Where(mark => mark.Effect == MarkEffect.OutOfControl).Sum(mark => mark.Minutes) > rules.Validity.MarkMinutesToExempt;

    /// <summary>The state of an hour for the amount of its factor, decided in the same order as validity. A stop counts whether or not a value was
    /// received.</summary>
    /// <param name="hour">The hour, <see cref="HourValue.Received"/> false when nothing came.</param>
    /// <param name="rules">Rules of validity of the day.</param>
    public static AmountState StateOf(HourValue hour, DayRules rules)
    {
        if (hour.Marks.Where(mark => mark.Effect == MarkEffect.Stopped).Sum(mark => mark.Minutes) > rules.Validity.MarkMinutesToExempt)
            return AmountState.Stopped;
        if (!hour.Received)
            return AmountState.Missing;
        return AssessHour.Assess(hour, rules.Validity, new Worksheet(rules, writesWorking: false)).Validity switch
        {
            Validity.Valid or Validity.Exempt => AmountState.Valid,
            Validity.Stopped => AmountState.Stopped,
            Validity.Missing => AmountState.Missing,
            _ => hour.Flag == 'C' ? AmountState.Calibration
            : IsOutOfControl(hour, rules) ? AmountState.OutOfControl
            : AmountState.Invalid,
        };
    }
}
