using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Surveys;

namespace Qingjian.Ambient;

// The requests and answers of the stable interface. Other programs rely on their names and fields, except those marked [PagesOnly].

/// <param name="At">Start of the period.</param>
/// <param name="Values">By code, in the units of <c>law/site-factors</c>.</param>
internal sealed record StableSiteValues(DateTimeOffset At, IReadOnlyDictionary<string, decimal> Values);

internal sealed record StableSiteValuesRequest(IReadOnlyList<StableSiteValues> Rows, SitePeriod Period = SitePeriod.Hour);

/// <param name="Impossible">The values that were stored but do not count.</param>
internal sealed record StableSiteValuesResult(IReadOnlyList<StableImpossibleValue> Impossible);

internal sealed record StableImpossibleValue(DateTimeOffset At, string Code);

/// <param name="Factors">With <paramref name="Rows"/>, instead of a file.</param>
/// <param name="Columns">Overrides for how columns of the file are interpreted.</param>
internal sealed record StableSurveyRequest(
    [FormField<Survey>(Example = "例如：工业园夜间走航")] string Name,
    [FormField<Survey>] SurveyCraft Craft,
    [FormField("坐标系", Hint = "仪器自带的定位一般是 WGS-84；从高德、百度地图导出的不是")] Datum Datum,
    [FormField("数据文件", Optional = true, Hint = "csv 或 xlsx：有时间、经度、纬度，每个因子一列，如“TVOC(ppb)”")] IReadOnlyList<string>? FileIds = null,
    [FormField<Survey>(Optional = true)] string? Device = null,
    [FormField("风向（度）", Optional = true, Hint = "风的来向，北为0、东为90。文件中有风向，或附近有空气站时可以不填", Max = 360, Code = "survey-wind")]
        double? WindFrom = null,
    IReadOnlyList<StableSurveyFactor>? Factors = null,
    IReadOnlyList<StableSurveyPoint>? Rows = null,
    [property: PagesOnly] IReadOnlyList<TrackChoice>? Columns = null
);

internal sealed record StableCreatedSurvey(string Id);

/// <summary>A factor of a track, e.g. TVOC in ppb.</summary>
internal sealed record StableSurveyFactor(string Name, string Unit);

/// <summary>One point as the instrument gave it.</summary>
/// <param name="Values">In the order of the factors; null where one was not measured.</param>
/// <param name="WindFrom">Degrees from north, of the true wind.</param>
/// <param name="WindSpeed">Metres a second.</param>
internal sealed record StableSurveyPoint(
    DateTimeOffset At,
    double Longitude,
    double Latitude,
    IReadOnlyList<double?> Values,
    double? WindFrom = null,
    double? WindSpeed = null
);
