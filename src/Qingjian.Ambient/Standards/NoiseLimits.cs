using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Standards;

/// <summary>GB 3096, as <c>law/noise-limits</c> says. Levels are in dB(A).</summary>
/// <param name="DayBegins">The clock hour at which the daytime begins.</param>
/// <param name="DaytimeHours">The number of hours that a daytime level needs. <paramref name="NightHours"/> is the number for a night.</param>
/// <param name="BurstMargin">How far a burst at night may lie above the limit.</param>
/// <param name="Grades">Two grades: all limits met, and not all met.</param>
internal sealed record NoiseLimits(
    IReadOnlyList<NoiseLimits.Zone> Zones,
    int DayBegins,
    int NightBegins,
    int DaytimeHours,
    int NightHours,
    decimal BurstMargin,
    IReadOnlyList<ElementLaw.Grade> Grades
)
{
    internal sealed record Zone(SiteZone Use, decimal Daytime, decimal Night);

    /// <summary>Levels of equally long times are averaged by their energy, to one decimal.</summary>
    public static decimal Leq(IEnumerable<decimal> levels) =>
        Math.Round((10 * Math.Log10(levels.Average(level => Math.Pow(10, (double)level / 10)))).ToDecimal(), 1);

    /// <summary>A level is rounded to whole decibels, as the limit is written, before it is compared (GB/T 8170).</summary>
    public static bool MeetsLimit(decimal level, decimal limit) => Math.Round(level) <= limit;

    /// <summary>The day or night that a Beijing time lies in. A night belongs to the day on which it begins.</summary>
    public (DateOnly Day, bool Night) StretchOf(DateTime clock) =>
        (DateOnly.FromDateTime(clock.AddHours(-DayBegins)), clock.Hour < DayBegins || clock.Hour >= NightBegins);
}
