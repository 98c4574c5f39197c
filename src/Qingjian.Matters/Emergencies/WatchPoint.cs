namespace Qingjian.Matters.Emergencies;

/// <summary>What the values of a point are held against.</summary>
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
/// <param name="Standard">Null where nobody has said.</param>
/// <param name="Lake">It lies on a lake or reservoir.</param>
/// <param name="EveryHours">Hours from one sample to the next; null without a plan.</param>
/// <param name="Who">Who takes the samples.</param>
/// <param name="Since">From when that frequency and these factors hold.</param>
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
/// <param name="Over">Beyond its limit; where none is known, the laboratory said so.</param>
/// <param name="Said">Whether the laboratory called it an excess; null in a row of an earlier build, where <paramref name="Over"/> says that.</param>
/// <param name="Limit">What it was held against; null where nothing is known.</param>
/// <param name="Number">The value in the unit of the limit, or in its own without one; null for "less than" and "more than".</param>
/// <param name="Open">Why it could not be judged; null where it was, and in a row of an earlier build.</param>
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
/// <param name="Basis">Standard, table and class, or whatever else it rests on.</param>
internal sealed record WatchLimit(string Factor, decimal? Lower, decimal? Upper, string Unit, string Basis);

/// <summary>Something that was brought in and used.</summary>
/// <param name="From">Whose it is.</param>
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
