using Qingjian.Platform.Core.Law;

namespace Qingjian.Ambient.Quality;

/// <summary>The law tables by which months and years are judged. The last day of the data selects the version.</summary>
internal sealed class QualityLaw(IOptions<StorageOptions> storage)
{
    private readonly LawTable<AirLimits> limits = new(storage.Value, "air-limits");
    private readonly LawTable<EvaluationRules> rules = new(storage.Value, "quality-evaluation");
    private readonly LawTable<DustRule> dust = new(storage.Value, "dust-days");

    public LawVersion<DustRule> Dust(DateOnly day) => dust.On(day);

    public LawVersion<AirLimits> Limits(DateOnly day) => limits.On(day);

    public LawVersion<EvaluationRules> Rules(DateOnly day) => rules.On(day);
}

/// <summary>GB 3095, as defined in <c>law/air-limits</c>. All sites are compared with the second class.</summary>
/// <param name="MonthDays">Valid days that the mean of a month needs.</param>
internal sealed record AirLimits(IReadOnlyList<AirLimits.Limit> Limits, int MonthDays, int FebruaryDays, int YearDays)
{
    internal enum Span
    {
        Hour,
        EightHours,
        Day,
        Year,
    }

    internal sealed record Limit(string Code, Span Mean, decimal SecondClass);

    /// <summary>Null for a pollutant that is judged by its percentile alone.</summary>
    public decimal? YearLimit(string code) => Limits.FirstOrDefault(limit => limit.Code == code && limit.Mean is Span.Year)?.SecondClass;

    public decimal DayLimit(string code) => Limits.First(limit => limit.Code == code && limit.Mean is Span.Day or Span.EightHours).SecondClass;

    /// <summary>Valid days that a period needs; while it runs, the same share of its days so far.</summary>
    public int CountNeededDays(QualityPeriod period) =>
        QualityPeriod.Prorate(
            period.IsYear ? YearDays
                : period.From.Month == 2 ? FebruaryDays
                : MonthDays,
            period.Elapsed,
            period.Length
        );
}

/// <summary>HJ 663 and the bureau's settings, as <c>law/quality-evaluation</c> says.</summary>
/// <param name="GoodIndex">Greatest index of a good day.</param>
/// <param name="WaterMonths">Months that the class of a year needs.</param>
/// <param name="MainFactors">How many main polluting factors are named.</param>
/// <param name="WorseningPercent">A county whose index rose by this percentage in a year is warned.</param>
internal sealed record EvaluationRules(
    IReadOnlyList<EvaluationRules.Pollutant> Pollutants,
    int GoodIndex,
    IReadOnlyList<HealthAdvice> Advice,
    int WaterMonths,
    int MainFactors,
    decimal WorseningPercent
)
{
    /// <param name="Weight">In the composite index.</param>
    internal sealed record Pollutant(string Code, int Percentile, decimal Weight);

    /// <summary>Calculates a percentile by interpolating between the two values around position 1 + (n − 1) p.</summary>
    public static decimal Percentile(IEnumerable<decimal> values, int percent)
    {
        var sorted = values.Order().ToList();
        var place = (sorted.Count - 1) * percent / 100m;
        var below = sorted[(int)place];
        return below + (sorted[(int)Math.Ceiling(place)] - below) * (place - (int)place);
    }
}

/// <param name="Codes">The pollutants that are deducted on a day of sand and dust.</param>
internal sealed record DustRule(IReadOnlyList<string> Codes);

/// <summary>What people should do in air of one grade.</summary>
internal sealed record HealthAdvice(int Level, string Text);
