namespace Qingjian.Matters.Emergencies;

/// <summary>The standard that the values of a point are compared with.</summary>
internal enum WatchStandard
{
    [Label("地表水Ⅰ类")]
    Water1,

    [Label("地表水Ⅱ类")]
    Water2,

    [Label("地表水Ⅲ类")]
    Water3,

    [Label("地表水Ⅳ类")]
    Water4,

    [Label("地表水Ⅴ类")]
    Water5,

    [Label("地下水Ⅲ类")]
    Groundwater3,

    [Label("环境空气一级")]
    Air1,

    [Label("环境空气二级")]
    Air2,

    [Label("其他（自行设定限值）")]
    Other,
}

/// <summary>A place where samples are taken, upstream and downstream or downwind, with its line of the monitoring plan.</summary>
/// <param name="Standard">Null if no standard has been chosen.</param>
/// <param name="Lake">Whether the point is on a lake or reservoir.</param>
/// <param name="EveryHours">Hours from one sample to the next; null without a plan.</param>
/// <param name="Who">Who takes the samples.</param>
/// <param name="Since">The time from which the current frequency and factors apply.</param>
/// <param name="MissedBefore">Samples that were missed under earlier lines of the plan.</param>
/// <param name="Stopped">No more samples are wanted.</param>
internal sealed record WatchPoint(
    string Name,
    double? Longitude,
    double? Latitude,
    string Factors,
    WatchStandard? Standard = null,
    bool Lake = false,
    double? EveryHours = null,
    string? Who = null,
    DateTimeOffset? Since = null,
    int MissedBefore = 0,
    bool Stopped = false
);

/// <summary>One value of one round.</summary>
/// <param name="Round">From 1.</param>
/// <param name="Over">Whether the value exceeds its limit; if no limit is known, whether the laboratory said so.</param>
/// <param name="Said">Whether the laboratory reported an exceedance; null in a row written by an earlier build, where <paramref name="Over"/> holds
/// this.</param>
/// <param name="Limit">The limit that the value was compared with; null if none is known.</param>
/// <param name="Number">The value in the unit of the limit, or in its own without one; null for "less than" and "more than".</param>
/// <param name="Open">Why the value could not be judged; null if it was judged, and in a row written by an earlier build.</param>
internal sealed record WatchValue(
    int Round,
    string Point,
    string Factor,
    string Value,
    string Unit,
    bool Over,
    DateTimeOffset At,
    string By,
    bool? Said = null,
    WatchLimit? Limit = null,
    decimal? Number = null,
    string? Open = null
);

/// <summary>The limit of a factor.</summary>
/// <param name="Basis">The standard, table and class, or any other basis of the limit.</param>
internal sealed record WatchLimit(string Factor, decimal? Lower, decimal? Upper, string Unit, string Basis);

/// <summary>A supply that was brought in and used.</summary>
/// <param name="From">Where the supply came from.</param>
internal sealed record UsedSupply(string Name, decimal Amount, string Unit, string From, DateTimeOffset At);

internal enum DrillWay
{
    [Label("实战演练")]
    InField,

    [Label("桌面推演")]
    OnTable,
}

/// <summary>演练记录.</summary>
internal sealed record DrillNotes(DrillWay Way, string Units, int People, string Subjects, string Findings);
