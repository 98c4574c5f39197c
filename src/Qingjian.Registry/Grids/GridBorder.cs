using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Grids;

/// <summary>The border of a grid, apart from the grid because it is long.</summary>
internal sealed class GridBorder : IVersioned
{
    /// <summary>The id of its grid.</summary>
    public required string Id { get; init; }

    /// <summary>Rings of longitude and latitude in degrees, CGCS2000.</summary>
    public IReadOnlyList<double[][]> Rings { get; set; } = [];

    /// <summary>The datum it was given in, before it was converted.</summary>
    public Datum Datum { get; set; }
    public long Version { get; set; }
}
