namespace Qingjian.Registry.Rivers;

/// <summary>The line of a reach in the direction of its flow, and how far along it a place lies.</summary>
internal sealed class RiverLine
{
    private readonly Coordinates[] corners;

    /// <summary>Metres from the start of the reach to each corner.</summary>
    private readonly double[] cornerDistances;

    public RiverLine(IEnumerable<Coordinates> corners)
    {
        this.corners = [.. corners];
        cornerDistances = new double[this.corners.Length];
        for (var at = 1; at < cornerDistances.Length; at++)
            cornerDistances[at] = cornerDistances[at - 1] + this.corners[at - 1].MetresTo(this.corners[at]);
    }

    public double Length => cornerDistances[^1];
    public Coordinates First => corners[0];
    public Coordinates Last => corners[^1];

    public RiverLine Reversed() => new(corners.Reverse());

    /// <summary>How far a place lies from the line, and how far along it the nearest point lies.</summary>
    public (double Off, double Along) FindNearest(Coordinates place)
    {
        var best = (Off: place.MetresTo(First), Along: 0d);
        // Over a few kilometres the ground is flat enough.
        var (metresPerDegreeEast, metresPerDegreeNorth) = (
            Coordinates.EarthRadius * Math.PI / 180 * Math.Cos(place.Latitude * Math.PI / 180),
            Coordinates.EarthRadius * Math.PI / 180
        );
        for (var at = 1; at < corners.Length; at++)
        {
            var (x1, y1) = ToMetres(corners[at - 1]);
            var (x2, y2) = ToMetres(corners[at]);
            var (dx, dy) = (x2 - x1, y2 - y1);
            var length = dx * dx + dy * dy;
            var fraction = length == 0 ? 0 : Math.Clamp(-(x1 * dx + y1 * dy) / length, 0, 1);
            var off = Math.Sqrt(Math.Pow(x1 + fraction * dx, 2) + Math.Pow(y1 + fraction * dy, 2));
            if (off < best.Off)
                best = (off, cornerDistances[at - 1] + fraction * (cornerDistances[at] - cornerDistances[at - 1]));
        }
        return best;

        (double X, double Y) ToMetres(Coordinates corner) =>
            ((corner.Longitude - place.Longitude) * metresPerDegreeEast, (corner.Latitude - place.Latitude) * metresPerDegreeNorth);
    }

    /// <summary>The part between two distances along the line.</summary>
    public IReadOnlyList<Coordinates> Slice(double from, double to) =>
        [PointAt(from), .. corners.Where((_, at) => cornerDistances[at] > from && cornerDistances[at] < to), PointAt(to)];

    private Coordinates PointAt(double metres)
    {
        var at = Math.Max(1, Array.FindIndex(cornerDistances, each => each >= metres));
        var fraction =
            cornerDistances[at] == cornerDistances[at - 1]
                ? 0
                : Math.Clamp((metres - cornerDistances[at - 1]) / (cornerDistances[at] - cornerDistances[at - 1]), 0, 1);
        var (a, b) = (corners[at - 1], corners[at]);
        return new(a.Longitude + fraction * (b.Longitude - a.Longitude), a.Latitude + fraction * (b.Latitude - a.Latitude));
    }
}
