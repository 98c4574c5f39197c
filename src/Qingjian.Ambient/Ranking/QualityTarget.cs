namespace Qingjian.Ambient.Ranking;

/// <summary>年度目标 of the air of an area, or of the water of a section.</summary>
internal sealed class QualityTarget : IDivisionScoped, IVersioned
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public int Year { get; init; }

    /// <summary>Code of the area, or id of the section.</summary>
    public required string Subject { get; init; }

    /// <summary>The maximum annual mean of PM2.5, in μg/m³.</summary>
    public decimal? FineParticles { get; set; }
    public int? GoodDays { get; set; }

    /// <summary>The worst class allowed for the year.</summary>
    public int? WaterLevel { get; set; }

    /// <summary>The area prefix of the post that last set the target. A post of a lower area may not change it.</summary>
    public required string SetFrom { get; set; }
    public long Version { get; set; }
}
