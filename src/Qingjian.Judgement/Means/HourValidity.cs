using Qingjian.Judgement.Exceedance;

namespace Qingjian.Judgement.Means;

/// <summary>Whether an hour counts, by the order of decisions of validity.</summary>
public static class HourValidity
{
    /// <summary>The validity of an hour.</summary>
    /// <param name="hour">The hour; <see cref="HourValue.Received"/> false when nothing came.</param>
    /// <param name="rules">Rules of the day.</param>
    public static Validity Assess(HourValue hour, DayRules rules)
    {
        ArgumentNullException.ThrowIfNull(rules);
        return AssessHour.Assess(hour, rules.Validity, new Worksheet(rules, writesWorking: false)).Validity;
    }
}
