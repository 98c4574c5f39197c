namespace Qingjian.Vocabulary;

/// <summary>A place by longitude and latitude in degrees, CGCS2000 unless said otherwise.</summary>
public readonly record struct Coordinates(double Longitude, double Latitude)
{
    private const double SemiMajorAxis = 6378245.0,
        Eccentricity = 0.00669342162296594323,
        BaiduPi = Math.PI * 3000.0 / 180.0;

    /// <summary>Radius of the sphere on which distances are counted, in metres.</summary>
    public const double EarthRadius = 6_371_000;

    /// <summary>Whether it can lie in China at all: 73 to 136 east, 3 to 54 north.</summary>
    public bool AreInChina => Longitude is >= 73 and <= 136 && Latitude is >= 3 and <= 54;

    /// <summary>GCJ-02 (Chinese web maps) to CGCS2000, to better than 0.1 m of the published forward formula.</summary>
    public static Coordinates FromGcj02(double longitude, double latitude)
    {
        // The forward shift has no closed inverse, so the estimate is corrected repeatedly until it maps back to the input.
        var (lon, lat) = (longitude, latitude);
        for (var iteration = 0; iteration < 30; iteration++)
        {
            var shifted = new Coordinates(lon, lat).ToGcj02();
            var (dx, dy) = (shifted.Longitude - longitude, shifted.Latitude - latitude);
            (lon, lat) = (lon - dx, lat - dy);
            if (Math.Abs(dx) < 1e-9 && Math.Abs(dy) < 1e-9)
                break;
        }
        return new(lon, lat);
    }

    /// <summary>BD-09 (Baidu) to CGCS2000, to about a metre.</summary>
    public static Coordinates FromBd09(double longitude, double latitude)
    {
        var (x, y) = (longitude - 0.0065, latitude - 0.006);
        var z = Math.Sqrt(x * x + y * y) - 0.00002 * Math.Sin(y * BaiduPi);
        var theta = Math.Atan2(y, x) - 0.000003 * Math.Cos(x * BaiduPi);
        return FromGcj02(z * Math.Cos(theta), z * Math.Sin(theta));
    }

    /// <summary>CGCS2000 to GCJ-02.</summary>
    public Coordinates ToGcj02()
    {
        var (x, y) = (Longitude - 105.0, Latitude - 35.0);
        var north =
            -100.0
            + 2.0 * x
            + 3.0 * y
            + 0.2 * y * y
            + 0.1 * x * y
            + 0.2 * Math.Sqrt(Math.Abs(x))
            + (20.0 * Math.Sin(6.0 * x * Math.PI) + 20.0 * Math.Sin(2.0 * x * Math.PI)) * 2.0 / 3.0
            + (20.0 * Math.Sin(y * Math.PI) + 40.0 * Math.Sin(y / 3.0 * Math.PI)) * 2.0 / 3.0
            + (160.0 * Math.Sin(y / 12.0 * Math.PI) + 320.0 * Math.Sin(y * Math.PI / 30.0)) * 2.0 / 3.0;
        var east =
            300.0
            + x
            + 2.0 * y
            + 0.1 * x * x
            + 0.1 * x * y
            + 0.1 * Math.Sqrt(Math.Abs(x))
            + (20.0 * Math.Sin(6.0 * x * Math.PI) + 20.0 * Math.Sin(2.0 * x * Math.PI)) * 2.0 / 3.0
            + (20.0 * Math.Sin(x * Math.PI) + 40.0 * Math.Sin(x / 3.0 * Math.PI)) * 2.0 / 3.0
            + (150.0 * Math.Sin(x / 12.0 * Math.PI) + 300.0 * Math.Sin(x / 30.0 * Math.PI)) * 2.0 / 3.0;
        var radians = Latitude / 180.0 * Math.PI;
        var magic = 1 - Eccentricity * Math.Sin(radians) * Math.Sin(radians);
        var root = Math.Sqrt(magic);
        return new(
            Longitude + east * 180.0 / (SemiMajorAxis / root * Math.Cos(radians) * Math.PI),
            Latitude + north * 180.0 / (SemiMajorAxis * (1 - Eccentricity) / (magic * root) * Math.PI)
        );
    }

    /// <summary>Metres to another place on a sphere of 6,371 km.</summary>
    public double MetresTo(Coordinates other)
    {
        var (a, b) = (Math.Sin(ToRadians(other.Latitude - Latitude) / 2), Math.Sin(ToRadians(other.Longitude - Longitude) / 2));
        return 2 * EarthRadius * Math.Asin(Math.Sqrt(a * a + Math.Cos(ToRadians(Latitude)) * Math.Cos(ToRadians(other.Latitude)) * b * b));
    }

    /// <summary>The initial bearing to another place, in degrees clockwise from north, 0 up to 360.</summary>
    public double DegreesTo(Coordinates other)
    {
        var (here, there, across) = (ToRadians(Latitude), ToRadians(other.Latitude), ToRadians(other.Longitude - Longitude));
        var degrees =
            Math.Atan2(Math.Sin(across) * Math.Cos(there), Math.Cos(here) * Math.Sin(there) - Math.Sin(here) * Math.Cos(there) * Math.Cos(across))
            * 180
            / Math.PI;
        return (degrees + 360) % 360;
    }

    private static double ToRadians(double degrees) => degrees * Math.PI / 180.0;
}
