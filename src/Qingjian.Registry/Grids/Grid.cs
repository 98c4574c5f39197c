namespace Qingjian.Registry.Grids;

/// <summary>网格: an area that somebody patrols. The city's grid contains the counties' grids, which contain the townships'. A grid's keeper only reports;
/// inspecting and punishing is for officers.</summary>
internal sealed class Grid : IDivisionScoped, IVersioned
{
    public required string Id { get; init; }

    /// <summary>Six digits for a city or county, nine for a township.</summary>
    public required string Division { get; set; }
    public required string Name { get; set; }
    public string? ParentId { get; set; }

    /// <summary>网格长.</summary>
    public required string Keeper { get; set; }
    public string Phone { get; set; } = "";

    /// <summary>网格员, names with 、 between.</summary>
    public string Workers { get; set; } = "";

    /// <summary>How often it is to be walked, in days.</summary>
    public int EveryDays { get; set; } = 7;
    public long Version { get; set; }
}
