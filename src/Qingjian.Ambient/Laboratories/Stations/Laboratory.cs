namespace Qingjian.Ambient.Laboratories.Stations;

/// <summary>监测站: an organisation that has a laboratory. Its people and instruments are those of the organisation.</summary>
internal sealed class Laboratory : IDivisionScoped, IVersioned
{
    public const string Type = "laboratory",
        Topic = "laboratories";

    /// <summary>The id of the organisation.</summary>
    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string Name { get; set; }

    /// <summary>The floor area of the laboratory in square metres; null until it is entered.</summary>
    public decimal? Area { get; set; }

    /// <summary>Number of its 资质认定证书; empty without one.</summary>
    public string Certificate { get; set; } = "";
    public long Version { get; set; }
}
