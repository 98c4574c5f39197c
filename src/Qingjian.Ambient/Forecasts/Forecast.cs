using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Forecasts;

/// <summary>The four levels of forecasting.</summary>
internal enum ForecastScale
{
    [Label("站点")]
    Site,

    [Label("区县")]
    County,

    [Label("市")]
    City,

    [Label("省")]
    Province,
}

/// <summary>A forecast that the statistical model of an earlier release stored for one site or area. It is only read.</summary>
internal sealed class Forecast : IDivisionScoped
{
    public const string Type = "forecast";

    public required string Id { get; init; }

    /// <summary>Id of the site, or code of the area.</summary>
    public required string SubjectId { get; init; }
    public required string Name { get; init; }
    public required string Division { get; init; }
    public SiteKind Kind { get; init; }
    public ForecastScale Scale { get; init; }

    /// <summary>The sites whose mean is forecast.</summary>
    public required IReadOnlyList<string> SiteIds { get; init; }
    public DateOnly Day { get; init; }
    public DateTimeOffset IssuedAt { get; init; }
    public required string IssuedBy { get; init; }

    /// <summary>回算: made after its first day.</summary>
    public bool Reforecast { get; init; }
    public int Method { get; init; }

    /// <summary>False where the past was too short: the row then says only that.</summary>
    public bool Given { get; init; }
    public required IReadOnlyList<ForecastCurve> Curves { get; init; }
    public required IReadOnlyList<ForecastDay> Days { get; init; }

    /// <summary>The warning level whose criteria the forecast meets.</summary>
    public ControlLevel? Level { get; init; }
    public IReadOnlyList<ForecastCheck> Checks { get; init; } = [];
}

/// <summary>A class of air or water, as the law of its day names and colours it.</summary>
internal sealed record ForecastGrade(int Level, string Name, string Colour);

/// <summary>The class of a day, forecast or measured.</summary>
/// <param name="Index">AQI; null for water.</param>
internal sealed record ForecastState(ForecastGrade Grade, int? Index);

/// <param name="Likely">Null where the factors do not give a class.</param>
/// <param name="Best">With every factor at the better end of its band.</param>
/// <param name="Primary">Names of the factors that decide.</param>
internal sealed record ForecastDay(DateOnly Day, ForecastState? Likely, ForecastState? Best, ForecastState? Worst, IReadOnlyList<string> Primary);

/// <summary>One day of a forecast compared with the measured values.</summary>
/// <param name="Lead">The day's position in the forecast, starting at 1.</param>
/// <param name="Came">The measured class; null if too little was measured to give one.</param>
/// <param name="Hit">Whether the measured class equals the forecast class; null if either is missing.</param>
/// <param name="PersistenceHit">Whether the measured class equals the class of the day before the forecast.</param>
internal sealed record ForecastCheck(int Lead, ForecastState? Came, bool? Hit, bool? PersistenceHit, IReadOnlyList<ForecastTally> Tallies);

/// <summary>The sums of the absolute errors of one factor on one day, of the model and of two simple forecasts.</summary>
/// <param name="Within">Hours whose value lay in the band.</param>
internal sealed record ForecastTally(string Code, int Hours, double Error, double Persistence, double Seasonal, int Within);

/// <summary>The forecast of one factor.</summary>
/// <param name="Days">The mean of each day; of ozone the greatest mean of eight hours.</param>
/// <param name="Last">The latest value that was known.</param>
/// <param name="LastDay">The latest value that was known of each hour of the day.</param>
internal sealed record ForecastCurve(string Code, ForecastBands Hours, ForecastBands Days, double Last, IReadOnlyList<double?> LastDay);

/// <summary>Medians with the ends of their 80 % bands; null where none is given.</summary>
internal sealed record ForecastBands(IReadOnlyList<double?> Low, IReadOnlyList<double?> Mid, IReadOnlyList<double?> High);
