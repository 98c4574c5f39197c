using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Standards;

namespace Qingjian.Ambient.Quality;

/// <summary>The air of an hour or a day.</summary>
/// <param name="Index">Null where pollutants are missing and the others do not show pollution.</param>
/// <param name="Primary">Names of the 首要污染物.</param>
/// <param name="Values">Concentrations by code.</param>
/// <param name="Standard">The version that it was judged by.</param>
internal sealed record AirVerdict(int? Index, QualityGrade? Grade, IReadOnlyList<string> Primary, IReadOnlyDictionary<string, decimal> Values, string Standard);

internal sealed record AirOfDay(DateOnly Day, AirVerdict Air)
{
    /// <summary>The values used for means and percentiles. On a day of sand and dust they are fewer than the values used for the index.</summary>
    internal IReadOnlyDictionary<string, decimal> Assessed { get; init; } = Air.Values;
}

/// <summary>The air quality of a month or a year.</summary>
/// <param name="Days">The number of days that have an index.</param>
/// <param name="NeededDays">Valid days that each pollutant needs.</param>
/// <param name="GradeDays">Days of each grade, from the best.</param>
/// <param name="Composite">综合指数; null while a pollutant has too few days.</param>
/// <param name="Meets">达标. Set only for a complete year with enough days in every month.</param>
/// <param name="Standard">Version of the limits.</param>
/// <param name="Method">Version of the statistics.</param>
internal sealed record AirSummary(
    string Period,
    string Name,
    bool Ended,
    int Days,
    int NeededDays,
    int GoodDays,
    decimal? GoodPercent,
    IReadOnlyList<int> GradeDays,
    IReadOnlyList<AirSummary.Part> Parts,
    decimal? Composite,
    bool? Meets,
    string Standard,
    string Method
)
{
    /// <param name="Value">The mean; of a pollutant without a yearly limit, its percentile.</param>
    /// <param name="Limit">The limit that the value is compared with.</param>
    /// <param name="High">The percentile of its days.</param>
    internal sealed record Part(string Code, int Days, decimal? Value, decimal Limit, bool ByPercentile, int Percentile, decimal? High, decimal DayLimit);
}

/// <summary>Judges hours, days, months and years of air. An area has the mean of its stations, pollutant by pollutant.</summary>
internal sealed class AirEvaluation(AmbientLaw standards, QualityLaw law)
{
    public const string FineParticles = "a34004",
        Particles = "a34002";

    public IReadOnlyList<QualityGrade> Grades(DateOnly day) => [.. standards.Air(day).Body.Grades.Select(QualityGrade.Of)];

    /// <summary>The six pollutants.</summary>
    public IReadOnlyList<SiteFactor> Factors(DateOnly day) =>
        [.. standards.Factors(SiteKind.Air, day).IntersectBy(standards.Air(day).Body.Codes, factor => factor.Code)];

    public static Dictionary<string, decimal> Mean(IEnumerable<IReadOnlyDictionary<string, decimal>> stations) =>
        stations.SelectMany(values => values).GroupBy(pair => pair.Key).ToDictionary(same => same.Key, same => same.Average(pair => pair.Value));

    /// <summary>Averages the daily means of several sites, in date order.</summary>
    public static IEnumerable<DayMeans> AverageByDay(IEnumerable<DayMeans> days) =>
        days.GroupBy(day => day.Day, day => day.Values).OrderBy(same => same.Key).Select(same => new DayMeans(same.Key, Mean(same)));

    public AirVerdict EvaluateHour(IReadOnlyDictionary<string, decimal> values, DateOnly day) => ToVerdict(standards.Air(day).Body.EvaluateHour(values), day);

    /// <param name="yearsLater">Judges each day by the law in force this many years later, so that years can be compared across a revision.</param>
    public IReadOnlyList<AirOfDay> EvaluateDays(IEnumerable<DayMeans> days, int yearsLater = 0) =>
        [
            .. from day in days
            let ruleDay = day.Day.AddYears(yearsLater)
            let air = ToVerdict(standards.Air(ruleDay).Body.EvaluateDayMeans(day.Values), ruleDay)
            where air.Values.Count > 0
            select new AirOfDay(day.Day, air)
            {
                Assessed = day.AfterDust is { } afterDust ? ToVerdict(standards.Air(ruleDay).Body.EvaluateDayMeans(afterDust), ruleDay).Values : air.Values,
            },
        ];

    public bool IsGood(AirOfDay day) => day.Air.Index <= law.Rules(day.Day).Body.GoodIndex;

    /// <param name="all">Days outside the period are ignored.</param>
    /// <param name="lawDay">The day whose law applies, if it is not the period's own.</param>
    public AirSummary Summarise(QualityPeriod period, IEnumerable<AirOfDay> all, DateOnly? lawDay = null)
    {
        var (days, ruleDay) = (all.Where(day => period.Contains(day.Day)).ToList(), lawDay ?? period.LawDay);
        var (limits, rules, factors) = (law.Limits(ruleDay), law.Rules(ruleDay), Factors(ruleDay));
        var parts = rules.Body.Pollutants.Select(SummarisePollutant).ToList();
        var (needed, indexedDays, good) = (limits.Body.CountNeededDays(period), days.Count(day => day.Air.Index is not null), days.Count(IsGood));
        var enough = parts.TrueForAll(part => part.Days >= needed && part.Value is not null);
        var isCompleteYear =
            period is { IsYear: true, Ended: true }
            && period.Months.All(month =>
                parts.TrueForAll(part =>
                    days.Count(day => month.Contains(day.Day) && day.Air.Values.ContainsKey(part.Code)) >= limits.Body.CountNeededDays(month)
                )
            );
        return new(
            period.Key,
            period.Name,
            period.Ended,
            indexedDays,
            needed,
            good,
            indexedDays == 0 ? null : Math.Round(100m * good / indexedDays, 1),
            [.. Grades(ruleDay).Select(grade => days.Count(day => day.Air.Grade?.Level == grade.Level))],
            parts,
            enough ? parts.Zip(rules.Body.Pollutants, (part, rule) => rule.Weight * Math.Round(part.Value!.Value / part.Limit, 2)).Sum() : null,
            enough && isCompleteYear ? parts.TrueForAll(part => part.Value <= part.Limit && part.High <= part.DayLimit) : null,
            limits.Document,
            rules.Document
        );

        AirSummary.Part SummarisePollutant(EvaluationRules.Pollutant rule)
        {
            var values = days.Where(day => day.Assessed.ContainsKey(rule.Code)).Select(day => day.Assessed[rule.Code]).ToList();
            var (ofYear, ofDay) = (limits.Body.YearLimit(rule.Code), limits.Body.DayLimit(rule.Code));
            var decimals = factors.First(factor => factor.Code == rule.Code).Decimals;
            decimal? high = values.Count == 0 ? null : Math.Round(EvaluationRules.Percentile(values, rule.Percentile), decimals);
            var value = ofYear is null || values.Count == 0 ? high : Math.Round(values.Average(), decimals);
            // A day that is deducted for sand and dust still counts as monitored.
            return new(
                rule.Code,
                days.Count(day => day.Air.Values.ContainsKey(rule.Code)),
                value,
                ofYear ?? ofDay,
                ofYear is null,
                rule.Percentile,
                high,
                ofDay
            );
        }
    }

    private AirVerdict ToVerdict(AirIndex.Result result, DateOnly day) =>
        new(
            result.Index,
            result.Grade is { } grade ? QualityGrade.Of(grade) : null,
            [.. standards.Factors(SiteKind.Air, day).Where(factor => result.Primary.Contains(factor.Code)).Select(factor => factor.Name)],
            result.Parts.ToDictionary(part => part.Code, part => part.Concentration),
            standards.Air(day).Document
        );
}
