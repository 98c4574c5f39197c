namespace Qingjian.Judgement.Patterns.LearnedModels;

/// <summary>A level that is another from one hour on, fitted to the errors of a forecast (intervention analysis; Chen and Liu 1993).</summary>
/// <param name="From">First hour at the other level.</param>
/// <param name="Until">Hour at which the level came back; null where it has not.</param>
/// <param name="Size">Difference of the levels.</param>
/// <param name="Evidence">Logarithm of the likelihood ratio against no shift.</param>
internal sealed record Shift(int From, int? Until, double Size, double Evidence)
{
    /// <summary>Hours after its beginning that say most of it.</summary>
    internal const int Echoes = 6;

    /// <summary>The evidence as standard errors.</summary>
    internal double Score => Math.Sqrt(2 * Math.Max(0, Evidence));

    /// <summary>Those of some hours that lie so many widths from their forecast.</summary>
    internal static IEnumerable<int> Beginnings(Forecast forecast, int first, int until, decimal widths) =>
        from at in Enumerable.Range(Math.Max(0, first), Math.Max(0, until - Math.Max(0, first)))
        // The factor itself has moved: it is not merely that another one did.
        where Math.Abs(forecast.Errors[at]) >= (double)widths * forecast.Widths[at] && forecast.Habit.News[at] / forecast.Errors[at] > 0.5
        select at;

    /// <summary>1 from a share of the level on, and less below it: in a quiet factor the least tick is beyond doubt, and matters to nobody.</summary>
    internal double Weight(Habit habit, decimal full) => Math.Min(1, habit.Apart(habit.Levels[From], habit.Levels[From] - Size) / (double)full);

    /// <param name="forecast">Whose errors are fitted.</param>
    /// <param name="from">First hour at the other level.</param>
    /// <param name="until">Hour at which it comes back, if it does.</param>
    /// <param name="echoes">Hours from its last end on that are heard.</param>
    internal static Shift Fit(Forecast forecast, int from, int? until, int echoes = Echoes)
    {
        var (errors, widths) = (forecast.Errors, forecast.Widths);
        if (from < 0 || double.IsNaN(errors[from]))
            return new(from, until, 0, 0);
        var hours = new List<(double Error, double Echo)>();
        for (var at = from; at < Math.Min(errors.Length, (until ?? from) + echoes); at++)
            if (!double.IsNaN(errors[at]))
                hours.Add((errors[at] / widths[at], (forecast.Echo(at - from) - (until is { } back ? forecast.Echo(at - back) : 0)) / widths[at]));
        var size = hours.Sum(hour => hour.Error * hour.Echo) / hours.Sum(hour => hour.Echo * hour.Echo);
        // Hours that stay restless although the shift is taken out speak of a restless plant.
        var left = Math.Max(1, 1.25 * hours.Average(hour => Math.Abs(hour.Error - size * hour.Echo)));
        return new(from, until, size, hours.Sum(hour => Robust.Surprise(hour.Error / left) - Robust.Surprise((hour.Error - size * hour.Echo) / left)));
    }
}
