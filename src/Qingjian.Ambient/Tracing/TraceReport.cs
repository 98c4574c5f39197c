namespace Qingjian.Ambient.Tracing;

/// <summary>Everything that a tracing found, in every area. <see cref="ReadTrace"/> filters it to what the reader may see.</summary>
/// <param name="Curve">The site's curve, including the hours around the rise.</param>
/// <param name="Region">Median of the other sites in the same hours.</param>
/// <param name="River">The water upstream, as lines of longitude and latitude.</param>
/// <param name="Suspects">The likeliest first.</param>
/// <param name="Cleared">Outfalls that also rose, but whose emissions did not reach the site.</param>
/// <param name="Notes">What was missing or assumed.</param>
/// <param name="Rules">Digest of the law file.</param>
internal sealed record TraceReport(
    Medium Medium,
    double Longitude,
    double Latitude,
    double Kilometres,
    double HalfSector,
    double CalmKilometres,
    TraceRise Rise,
    IReadOnlyList<TracePoint> Curve,
    IReadOnlyList<TracePoint> Region,
    IReadOnlyList<TraceWind> Wind,
    IReadOnlyList<IReadOnlyList<double[]>> River,
    IReadOnlyList<TraceSuspect> Suspects,
    IReadOnlyList<TraceSuspect> Cleared,
    IReadOnlyList<TraceComplaint> Complaints,
    IReadOnlyList<string> Notes,
    string Rules
);

/// <param name="Usual">Median of the site's past; null where it has too little.</param>
/// <param name="Hours">The hours that are weighed: those above the threshold, or all hours if none is above it.</param>
/// <param name="Words">The rise in a sentence or two.</param>
internal sealed record TraceRise(RiseExtent Extent, double Peak, double? Usual, double? Threshold, IReadOnlyList<DateTimeOffset> Hours, string Words);

internal enum RiseExtent
{
    [Label("局地升高", Tone.Orange)]
    Local,

    [Label("区域性升高", Tone.Blue)]
    Regional,

    [Label("升高，无站可比", Tone.Near)]
    Uncompared,

    [Label("未见明显升高")]
    Flat,

    [Label("历史数据不足")]
    Unknown,
}

/// <param name="From">Degrees from north; null in a calm, and where nothing was measured.</param>
/// <param name="Speed">Metres a second.</param>
/// <param name="Weighed">It is one of the hours of the rise.</param>
internal sealed record TraceWind(DateTimeOffset At, double? From, double? Speed, bool Calm, bool Weighed);

/// <param name="Metres">Through the air, or along the water.</param>
/// <param name="Where">E.g. 西北2.1公里.</param>
/// <param name="Score">The points of its reasons, added up.</param>
/// <param name="Outfall">Null if none of the suspect's monitors has values for a factor that can cause the rise.</param>
internal sealed record TraceSuspect(
    string EnterpriseId,
    string Name,
    string Division,
    string? OutletId,
    string? OutletName,
    double Longitude,
    double Latitude,
    int Metres,
    string Where,
    int Score,
    SuspectLevel Level,
    IReadOnlyList<TraceReason> Reasons,
    TraceOutfall? Outfall
);

internal enum SuspectLevel
{
    [Label("嫌疑大", Tone.Bad)]
    Strong,

    [Label("有嫌疑", Tone.Orange)]
    Possible,

    [Label("嫌疑小")]
    Weak,

    [Label("已排除", Tone.Paused)]
    Cleared,
}

/// <param name="Against">It speaks against the suspicion, or leaves it unproved.</param>
internal sealed record TraceReason(string Words, int Points, bool Against = false);

/// <param name="LagHours">The number of hours by which the site lags behind the outfall.</param>
/// <param name="Curve">The outfall's curve at its actual times, not shifted by the lag.</param>
internal sealed record TraceOutfall(string FactorName, string Unit, int LagHours, bool Rose, IReadOnlyList<TracePoint> Curve);

internal sealed record TraceComplaint(string Id, string Number, string Kind, DateTimeOffset At, string Division, double? Longitude, double? Latitude);
