using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Forecasts.Method;

namespace Qingjian.Ambient.Forecasts;

/// <summary>The four levels of forecasting.</summary>
internal enum ForecastScale
{
    [Says("站点")]
    Site,

    [Says("区县")]
    County,

    [Says("市")]
    City,

    [Says("省")]
    Province,
}

/// <summary>预报 of one site or area, from the beginning of a day. What it says never changes; only what came is added.</summary>
internal sealed class Forecast : IScoped
{
    public const string Type = "forecast";
    public const string Topic = "forecasts";

    /// <summary>Subject and day, so that no two processes issue the same.</summary>
    public required string Id { get; init; }

    /// <summary>Id of the site, or code of the area.</summary>
    public required string SubjectId { get; init; }
    public required string Name { get; init; }
    public required string Division { get; init; }
    public SiteKind Kind { get; init; }
    public ForecastScale Scale { get; init; }
    public bool Lake { get; init; }

    /// <summary>The sites whose mean it is about.</summary>
    public required IReadOnlyList<string> SiteIds { get; init; }
    public DateOnly Day { get; init; }
    public DateTimeOffset IssuedAt { get; init; }
    public required string IssuedBy { get; init; }

    /// <summary>回算: made after its first day.</summary>
    public bool Reforecast { get; init; }
    public int Method { get; init; }

    /// <summary>False where the past was too short: the row then says only that, and may be replaced.</summary>
    public bool Given { get; init; }
    public required IReadOnlyList<ForecastCurve> Curves { get; init; }
    public required IReadOnlyList<ForecastDay> Days { get; init; }

    /// <summary>The warning whose criteria it meets.</summary>
    public ControlLevel? Level { get; init; }

    /// <summary>The class of the day before, which is what persistence says of all its days.</summary>
    public int? GradeBefore { get; init; }
    public IReadOnlyList<ForecastCheck> Checks { get; set; } = [];

    /// <summary>When it is next held against what came; null once that is settled.</summary>
    public DateOnly? CheckOn { get; set; }

    public static string IdOf(string subjectId, DateOnly day) => $"{subjectId}-{day:yyyyMMdd}";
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

/// <summary>One day of a forecast against what came.</summary>
/// <param name="Lead">From 1.</param>
/// <param name="Came">Null where too little was measured for a class.</param>
/// <param name="Hit">The class was the one forecast; null where either is missing.</param>
/// <param name="PersistenceHit">The class was that of the day before the forecast.</param>
internal sealed record ForecastCheck(int Lead, ForecastState? Came, bool? Hit, bool? PersistenceHit, IReadOnlyList<ForecastTally> Tallies);
