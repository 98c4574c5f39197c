namespace Qingjian.Registry.Rivers;

/// <summary>河段: a stretch of water from one confluence to the next. Rivers cross borders, so they belong to the whole installation.</summary>
[StoredName("registry.river-reach")]
internal sealed class RiverReach : IInstallationWide, IVersioned, IKeepsHistory
{
    public required string Id { get; init; }

    /// <summary>The code that the bureau or the maker of the data gives the reach.</summary>
    public required string Code { get; init; }

    /// <summary>Name of the river; empty when the data have none.</summary>
    public string Water { get; set; } = "";

    /// <summary>Code of the reach it flows into; null where the network ends.</summary>
    public string? Next { get; set; }

    /// <summary>Longitude and latitude in degrees, CGCS2000.</summary>
    public required IReadOnlyList<double[]> Line { get; set; }

    /// <summary>Who made the data, as they ask to be named.</summary>
    public string Credit { get; set; } = "";
    public DateTimeOffset Since { get; set; }
    string IKeepsHistory.FileId => Id;
    public long Version { get; set; }
}
