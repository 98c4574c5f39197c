namespace Qingjian.Ambient.Quality;

internal enum SuspectCause
{
    [Label("PM2.5高于PM10")]
    Inverted,

    [Label("数值长时间不变")]
    Constant,

    [Label("与周边站点相差悬殊")]
    Outlying,
}

/// <summary>The hours of one station, day and pollutant that are suspect for one cause.</summary>
/// <param name="Hours">By their start, 0 to 23.</param>
/// <param name="Around">The median of the neighbours' days, where the station is far from them.</param>
/// <param name="Rest">The day's value without any suspect hour; null where too few hours are left.</param>
internal sealed record SuspectHours(SuspectCause Cause, string Code, IReadOnlyList<int> Hours, decimal? Around = null, decimal? Rest = null)
{
    /// <summary>Of one day. An hour counts once, whatever is suspect in it.</summary>
    public static int Count(IEnumerable<SuspectHours> suspects) => suspects.SelectMany(each => each.Hours).Distinct().Count();
}
