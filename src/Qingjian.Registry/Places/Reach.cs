namespace Qingjian.Registry.Places;

/// <summary>范围: the part of the map that a query covers. In a URL it is a ring, <c>110.12,33.85,5</c> (longitude, latitude, kilometres), or the corners of an
/// area drawn by hand, <c>110.1,33.8;110.2,33.8;110.2,33.9</c>.</summary>
internal sealed class Reach
{
    private const double MaxRadiusKm = 100;
    private const int MaxCorners = 300;

    private readonly Func<Coordinates, bool> contains;

    private Reach(Coordinates middle, double kilometres)
    {
        Middle = middle;
        var metres = kilometres * 1000;
        Metres = metres;
        contains = at => middle.MetresTo(at) <= metres;
        var angle = metres / Coordinates.EarthRadius;
        var halfHeight = angle * 180 / Math.PI;
        // The ring is widest a little nearer to the pole than its middle.
        var halfWidth = Math.Asin(Math.Sin(angle) / Math.Cos(middle.Latitude * Math.PI / 180)) * 180 / Math.PI;
        (West, East, South, North) = (middle.Longitude - halfWidth, middle.Longitude + halfWidth, middle.Latitude - halfHeight, middle.Latitude + halfHeight);
        Words = string.Create(CultureInfo.InvariantCulture, $"（{middle.Longitude:0.#####}，{middle.Latitude:0.#####}）周围{kilometres:0.###}公里");
    }

    private Reach(Area area)
    {
        (West, East, South, North) = (area.West, area.East, area.South, area.North);
        Middle = new((West + East) / 2, (South + North) / 2);
        contains = area.Contains;
        Words = "手绘区域";
    }

    /// <summary>What distances and directions are counted from: the centre of the ring, or of the box round the area.</summary>
    public Coordinates Middle { get; }

    /// <summary>The radius of the ring; null for an area.</summary>
    public double? Metres { get; }
    public double West { get; }
    public double South { get; }
    public double East { get; }
    public double North { get; }

    /// <summary>A description for the heading of an export.</summary>
    public string Words { get; }

    public bool Contains(Coordinates at) => contains(at);

    /// <summary>Null when the text names no part of the map.</summary>
    public static Reach? Read(string? text)
    {
        var numbers = (text ?? "").Split(';').Select(ParseNumbers).ToList();
        return numbers switch
        {
            [[var longitude, var latitude, > 0 and <= MaxRadiusKm and var kilometres]]
                when new Coordinates(longitude, latitude) is { AreInChina: true } middle => new(middle, kilometres),
            { Count: >= 3 and <= MaxCorners } when numbers.TrueForAll(corner => corner is [var x, var y] && new Coordinates(x, y).AreInChina) => new(
                new Area([
                    [.. numbers],
                ])
            ),
            _ => null,
        };
    }

    private static double[] ParseNumbers(string part) =>
        [
            .. part.Split(',')
                .Select(one =>
                    double.TryParse(one, NumberStyles.AllowDecimalPoint | NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var read)
                        ? read
                        : double.NaN
                ),
        ];
}
