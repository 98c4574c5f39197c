using Qingjian.Ambient.Quality;

namespace Qingjian.Ambient.Ranking;

/// <summary>The ranks and warnings of a month or a year. A bulletin stores one sheet, and all of it is public.</summary>
/// <param name="Whole">The air of the whole area.</param>
/// <param name="Notes">Notes on the standards and methods used, in Chinese.</param>
internal sealed record RankSheet(
    string Area,
    string PeriodName,
    DateOnly Until,
    RankSheet.OfAir Whole,
    IReadOnlyList<RankSheet.OfAir> Air,
    IReadOnlyList<RankSheet.OfWater> Water,
    IReadOnlyList<RankSheet.Section> Sections,
    IReadOnlyList<RankSheet.Warning> Warnings,
    IReadOnlyList<string> Notes
)
{
    /// <summary>Counties may have valid days even if the city has no station of its own.</summary>
    public bool HasAir() => Whole.Days > 0 || Air.Any(row => row.Days > 0);

    /// <summary>Changes are relative to the same days of the previous year, in percent. The change in good days is in percentage points.</summary>
    /// <param name="Rank">Null with too few days, and where there is nobody to compare with.</param>
    /// <param name="Basis">Null in bulletins of earlier releases.</param>
    internal sealed record OfAir(
        int? Rank,
        string Division,
        string Name,
        decimal? Composite,
        decimal? CompositeChange,
        decimal? FineParticles,
        decimal? FineParticlesChange,
        int Days,
        int GoodDays,
        decimal? GoodPercent,
        decimal? GoodChange,
        AirBasis? Basis = null
    );

    /// <param name="Index">水质指数.</param>
    internal sealed record OfWater(int? Rank, string Division, string Name, decimal? Index, decimal? IndexChange, int Sections, int Good);

    /// <param name="Before">Its class a year earlier.</param>
    /// <param name="CountyOnly">Whether the section counts only for its county and not for the whole area.</param>
    internal sealed record Section(string Name, string County, QualityGrade Grade, QualityGrade? Before, bool Good, string Polluting, bool CountyOnly = false);

    internal sealed record Warning(string Division, string Name, string Text);
}
