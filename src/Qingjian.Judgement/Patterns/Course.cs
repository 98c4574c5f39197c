namespace Qingjian.Judgement.Patterns;

/// <summary>The values of a factor as plain numbers, one for every hour from a midnight on; NaN where there is none.</summary>
internal sealed record Course(FactorSeries Series, DateTime First, double[] Values)
{
    internal const string WaterFlow = "w00000",
        GasFlow = "a00000",
        Acidity = "w01001",
        Oxygen = "a19001",
        Velocity = "a01011",
        WaterTemperature = "w01010";

    /// <summary>The factors of an outlet over the same hours, ordered by code. An analysis that is carried forward appears only in its first hour.</summary>
    internal static List<Course> Of(IReadOnlyList<FactorSeries> factors, PatternRule? rule = null, HashSet<DateTime>? stopped = null)
    {
        var nonEmpty = factors.Where(series => series.Hours.Count > 0).OrderBy(series => series.Factor, StringComparer.Ordinal).ToList();
        if (nonEmpty.Count == 0)
            return [];
        var (first, last) = (nonEmpty.Min(series => series.Hours[0].Start).Date, nonEmpty.Max(series => series.Hours[^1].Start));
        stopped ??= Standstill.FindHours(nonEmpty, rule);
        return nonEmpty.ConvertAll(series =>
        {
            var course = new Course(series, first, new double[(int)(last - first).TotalHours + 1])
            {
                PerUnit = series.Factor == Acidity ? (double?)rule?.Learning?.PhUnit : null,
            };
            Array.Fill(course.Values, double.NaN);
            foreach (
                var at in series is { Medium: Medium.Water, Factor: not WaterFlow }
                    ? Analyses.FindAnalysisHours(series.Hours).At
                    : Enumerable.Range(0, series.Hours.Count)
            )
                if (series.Hours[at] is { Value: { } value } hour && (series.Factor == WaterFlow || !stopped.Contains(hour.Start)))
                    course.Values[course.IndexOf(hour.Start)] = (double)value;
            return course;
        });
    }

    /// <summary>Temperature, pressure and moisture tell how a source runs; nobody gains by them, and they jump or stand still by nature.</summary>
    internal static bool IsCondition(string factor) => factor == WaterTemperature || (factor != Velocity && factor.StartsWith("a01", StringComparison.Ordinal));

    /// <summary>Flows, oxygen and the conditions follow the production, so an honest plant changes them at will.</summary>
    internal static bool IsOperating(string factor) => IsCondition(factor) || factor is WaterFlow or GasFlow or Velocity or Oxygen;

    /// <summary>A concentration. Codes that begin with w00 are flows.</summary>
    internal static bool IsPollutant(string factor) =>
        factor.Length > 0 && factor != Acidity && !IsOperating(factor) && !factor.StartsWith("w00", StringComparison.Ordinal);

    /// <summary>pH is a logarithm already: one unit of it counts as this difference of logarithms. Null for a factor that is judged by shares.</summary>
    internal double? PerUnit { get; private init; }

    internal string Factor => Series.Factor;
    internal bool IsJudged => !IsCondition(Factor);

    /// <summary>The days of the series, starting with the day of a given moment.</summary>
    internal IEnumerable<DateTime> Days(DateTime from)
    {
        for (var day = from > First ? from.Date : First; IndexOf(day) < Values.Length; day = day.AddDays(1))
            yield return day;
    }

    /// <summary>Index of the hour that contains a moment; may be out of range.</summary>
    internal int IndexOf(DateTime moment) => (int)Math.Floor((moment - First).TotalHours);

    internal DateTime Hour(int at) => First.AddHours(at);

    /// <summary>The values of a range of hours, clamped to the series.</summary>
    internal ReadOnlySpan<double> Between(int from, int until)
    {
        from = Math.Clamp(from, 0, Values.Length);
        return Values.AsSpan(from, Math.Clamp(until, from, Values.Length) - from);
    }

    /// <summary>The series as known at the end of a day, with the given number of earlier days.</summary>
    internal Course CutAtDayEnd(DateTime day, int days)
    {
        var from = Math.Max(0, IndexOf(day.AddDays(-days)));
        return this with { First = Hour(from), Values = Between(from, IndexOf(day.AddDays(1))).ToArray() };
    }

    /// <summary>The step in which the values really move, which may be coarser than their last decimal.</summary>
    internal double Resolution()
    {
        var steps = new double[Values.Length];
        for (var at = 0; at < Values.Length; at++)
            steps[at] = at > 0 && Values[at] != Values[at - 1] ? Math.Abs(Values[at] - Values[at - 1]) : double.NaN;
        var min = Robust.Quantile(steps, 0.01);
        return Math.Max(double.IsNaN(min) ? 0 : min, Math.Max((double)Series.LastDecimal, 1e-9));
    }

    /// <summary>Whether two values differ by a share of the greater, or by as many units of pH as count the same.</summary>
    internal bool Differ(double one, double other, decimal share) =>
        Math.Abs(one - other) > (ToPhUnits(share) ?? (double)share * Math.Max(Math.Abs(one), Math.Abs(other)));

    /// <summary>The units of pH that count as a fall by a share; null for other factors.</summary>
    internal double? ToPhUnits(decimal share) => -Math.Log(1 - (double)share) / PerUnit;

    /// <summary>A hit whose score is a half at the threshold and full at twice the threshold.</summary>
    internal PatternHit BuildHit(Pattern pattern, int from, int until, double statistic, decimal threshold, string say, bool? falls = null) =>
        FindPatterns.Hit(
            pattern,
            Factor,
            Hour(from),
            Hour(until),
            Robust.ToStoredDecimal(statistic),
            threshold,
            Robust.ToStoredDecimal(statistic) / (2m * threshold),
            say
        ) with
        {
            Falls = falls,
        };

    /// <summary>A value with as many decimals as the factor is sent with.</summary>
    internal string Format(double value) => FindPatterns.Format(Math.Round(Robust.ToStoredDecimal(value), Series.LastDecimal.Scale));
}
