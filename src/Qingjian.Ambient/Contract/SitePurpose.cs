namespace Qingjian.Ambient.Contract;

/// <summary>评价用途: for which evaluation a site of air or surface water counts.</summary>
public enum SitePurpose
{
    /// <summary>For its city and for the county in which it lies.</summary>
    [Label("城市和区县评价")]
    City,

    /// <summary>For its county alone.</summary>
    [Label("仅区县评价")]
    County,

    /// <summary>Shows the background, and counts for no area.</summary>
    [Label("对照点")]
    Control,

    /// <summary>Stands beside a road, and counts for no area.</summary>
    [Label("交通站")]
    Traffic,

    /// <summary>Watches an industrial park, and counts for no area.</summary>
    [Label("园区站")]
    Park,

    /// <summary>Measures with sensors, and counts for no area.</summary>
    [Label("微型站")]
    Micro,

    /// <summary>Counts for no area for another reason, such as a trial run.</summary>
    [Label("不参与评价")]
    None,
}

/// <summary>One recorded decision on the purpose of a site.</summary>
/// <param name="From">The first day on which the entry applies; null if it applies from the beginning.</param>
/// <param name="Withdrawn">Who withdrew the entry, when and why; null if it has not been withdrawn.</param>
internal sealed record PurposeEntry(SitePurpose Purpose, DateOnly? From, string Basis, string By, DateTimeOffset At, string? Withdrawn = null);

/// <summary>The one place that decides for which area a site counts on a day.</summary>
/// <param name="Presumed">The default purpose when no entry applies. Null for a site that is never evaluated for an area, such as another department's
/// site.</param>
/// <param name="Entries">In the order in which they were made.</param>
internal sealed record PurposeHistory(SitePurpose? Presumed, IReadOnlyList<PurposeEntry> Entries)
{
    /// <summary>Finds the entry in force on a day. Of two entries with the same first day, the later one wins.</summary>
    public PurposeEntry? EntryOn(DateOnly day) =>
        Entries.Where(entry => entry.Withdrawn is null && !(entry.From > day)).OrderBy(entry => entry.From).LastOrDefault();

    public SitePurpose? PurposeOn(DateOnly day) => Presumed is null ? null : EntryOn(day)?.Purpose ?? Presumed;

    /// <summary>Whether the site counts at least for its county on the day.</summary>
    public bool IsEvaluated(DateOnly day) => PurposeOn(day) is SitePurpose.City or SitePurpose.County;

    /// <summary>Whether the site counts at least for its county on any day from the first to the last.</summary>
    public bool IsEvaluated(DateOnly first, DateOnly last) =>
        IsEvaluated(first) || Entries.Any(entry => entry.From is { } day && day > first && day <= last && IsEvaluated(day));

    public bool EverCounts => IsEvaluated(DateOnly.MinValue, DateOnly.MaxValue);

    /// <param name="area">Code of an area in which the site lies.</param>
    public bool CountsFor(string area, DateOnly day) => Serves(PurposeOn(day), area);

    public static bool Serves(SitePurpose? purpose, string area) =>
        purpose is SitePurpose.City || (purpose is SitePurpose.County && area is not [_, _, _, _, '0', '0']);
}
