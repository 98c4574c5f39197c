namespace Qingjian.Registry.Places;

/// <summary>An area by its rings, in degrees. Between two corners its border is straight on the web map, as it was drawn.</summary>
internal sealed class Area
{
    private readonly double[][][] rings;

    public Area(IReadOnlyList<double[][]> corners)
    {
        var points = corners.SelectMany(ring => ring).ToList();
        (West, East) = (points.Min(p => p[0]), points.Max(p => p[0]));
        (South, North) = (points.Min(p => p[1]), points.Max(p => p[1]));
        rings = [.. corners.Select(ring => ring.Select(p => new[] { p[0], ToNorthing(p[1]) }).ToArray())];
    }

    public double West { get; }
    public double South { get; }
    public double East { get; }
    public double North { get; }

    /// <summary>Applies the even-odd rule over all rings, which handles holes and separate parts without special cases.</summary>
    public bool Contains(Coordinates at)
    {
        if (at.Longitude < West || at.Longitude > East || at.Latitude < South || at.Latitude > North)
            return false;
        var (x, y) = (at.Longitude, ToNorthing(at.Latitude));
        var inside = false;
        foreach (var ring in rings)
            for (int i = 0, j = ring.Length - 1; i < ring.Length; j = i++)
                if (ring[i][1] > y != ring[j][1] > y && x < (ring[j][0] - ring[i][0]) * (y - ring[i][1]) / (ring[j][1] - ring[i][1]) + ring[i][0])
                    inside = !inside;
        return inside;
    }

    // Converts a latitude to the northing of the Mercator projection.
    private static double ToNorthing(double latitude) => Math.Asinh(Math.Tan(latitude * Math.PI / 180));
}
