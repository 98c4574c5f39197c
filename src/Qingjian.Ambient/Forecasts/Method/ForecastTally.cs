namespace Qingjian.Ambient.Forecasts.Method;

/// <summary>One day of a curve against what came: sums of absolute errors over the same hours, so that tallies add up.</summary>
/// <param name="Within">Hours whose value lay in the band.</param>
internal sealed record ForecastTally(string Code, int Hours, double Error, double Persistence, double Seasonal, int Within)
{
    /// <param name="lead">Day of the forecast, from 1.</param>
    /// <param name="came">The 24 hours of that day.</param>
    public static ForecastTally Of(ForecastCurve curve, int lead, double[] came)
    {
        var (hours, error, persistence, seasonal, within) = (0, 0.0, 0.0, 0.0, 0);
        foreach (var (hour, value) in came.Index())
        {
            var at = (lead - 1) * 24 + hour;
            if (double.IsNaN(value) || curve.Hours.Mid[at] is not { } said || curve.LastDay[hour] is not { } before)
                continue;
            hours++;
            error += Math.Abs(said - value);
            persistence += Math.Abs(curve.Last - value);
            seasonal += Math.Abs(before - value);
            within += value >= curve.Hours.Low[at] && value <= curve.Hours.High[at] ? 1 : 0;
        }
        return new(curve.Code, hours, error, persistence, seasonal, within);
    }
}

/// <summary>What tallies of one factor come to.</summary>
/// <param name="Error">Mean absolute error.</param>
/// <param name="Within">Percent of the hours in the band.</param>
/// <param name="OverPersistence">Percent by which the error is less than the peer's; below nought it is worse, and null where the peer made none.</param>
internal sealed record ForecastScore(int Hours, double Error, double Within, double? OverPersistence, double? OverSeasonal)
{
    /// <returns>Null without hours.</returns>
    public static ForecastScore? Of(IReadOnlyCollection<ForecastTally> tallies)
    {
        var (hours, error) = (tallies.Sum(each => each.Hours), tallies.Sum(each => each.Error));
        return hours == 0
            ? null
            : new(
                hours,
                Gapped.Shown(error / hours)!.Value,
                (100.0 * tallies.Sum(each => each.Within) / hours).RoundTo(1),
                Skill(tallies.Sum(each => each.Persistence)),
                Skill(tallies.Sum(each => each.Seasonal))
            );

        double? Skill(double peer) => peer > 0 ? (100 * (1 - error / peer)).RoundTo(1) : null;
    }
}
