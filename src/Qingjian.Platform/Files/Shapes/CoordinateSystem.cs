using NetTopologySuite.Geometries;
using Coordinates = Qingjian.Vocabulary.Coordinates;

namespace Qingjian.Platform.Files.Shapes;

/// <summary>What a map file says of its coordinates, and how they become degrees. CGCS2000 and WGS-84 count as the same. Other datums are refused: their
/// conversion needs local parameters that are not public.</summary>
/// <param name="Words">The display name.</param>
/// <param name="DatumIsKnown">See <see cref="ShapeLayer"/>.</param>
/// <param name="Unproject">Null where the coordinates are degrees already.</param>
internal sealed partial record CoordinateSystem(string Words, bool DatumIsKnown, Func<double, double, Coordinates>? Unproject = null)
{
    public const string Beijing54 = "1954年北京坐标系（北京54）",
        Xian80 = "1980西安坐标系（西安80）";

    private const string Advice = "请向提供文件的单位（一般是自然资源部门）索取2000国家大地坐标系（CGCS2000）的文件。";

    public static CoordinateSystem Undeclared { get; } = new("", DatumIsKnown: false);
    private static readonly CoordinateSystem OtherSystem = new("其他经纬度", DatumIsKnown: false);
    private static readonly CoordinateSystem Cgcs2000 = new("CGCS2000经纬度", DatumIsKnown: true);
    private static readonly CoordinateSystem Wgs84 = new("WGS-84经纬度", DatumIsKnown: false);
    private static readonly CoordinateSystem WebMercator = new("Web墨卡托投影", DatumIsKnown: false, Projections.FromWebMercator);

    /// <summary>Finds the system by a name that ends in its EPSG number, such as <c>urn:ogc:def:crs:EPSG::4490</c>.</summary>
    public static CoordinateSystem FromName(string name) =>
        (LastNumber().Match(name) is { Success: true } found ? int.Parse(found.ValueSpan, CultureInfo.InvariantCulture) : 0) switch
        {
            4490 => Cgcs2000,
            4326 or 84 => Wgs84,
            3857 or 3785 or 900913 or 102100 => WebMercator,
            // Zones of six degrees and of three, each with and without the number of the zone before the easting.
            >= 4491 and <= 4501 and var code => CreateGaussKruger(75 + (6 * (code - 4491)), ((13 + code - 4491) * 1e6) + 500_000),
            >= 4502 and <= 4512 and var code => CreateGaussKruger(75 + (6 * (code - 4502)), 500_000),
            >= 4513 and <= 4533 and var code => CreateGaussKruger(75 + (3 * (code - 4513)), ((25 + code - 4513) * 1e6) + 500_000),
            >= 4534 and <= 4554 and var code => CreateGaussKruger(75 + (3 * (code - 4534)), 500_000),
            4214 or (>= 2401 and <= 2442) or (>= 21413 and <= 21483) => throw OtherDatum(Beijing54),
            4610 or (>= 2327 and <= 2390) => throw OtherDatum(Xian80),
            0 => Undeclared,
            _ => OtherSystem,
        };

    /// <summary>Finds the system from the well-known text of a .prj. The ellipsoid identifies the datum, since programs spell the datum's name in many
    /// ways.</summary>
    public static CoordinateSystem FromWkt(string text)
    {
        if (string.IsNullOrWhiteSpace(text))
            return Undeclared;
        var numbers = NamedNumber()
            .Matches(text)
            .Select(found => (Kind: found.Groups[1].Value.ToUpperInvariant(), Name: ToKey(found.Groups[2].Value), Text: found.Groups[3].Value))
            .Select(found => (found.Kind, found.Name, Value: double.Parse(found.Text, CultureInfo.InvariantCulture)))
            .ToList();
        var key = ToKey(text);
        switch (numbers.Find(each => each.Kind is "SPHEROID" or "ELLIPSOID").Value)
        {
            case 6_378_245:
                throw OtherDatum(Beijing54);
            case 6_378_140:
                throw OtherDatum(Xian80);
            case not Projections.EquatorRadius:
                throw OtherDatum("本系统不认识的坐标系");
        }
        if (!ContainsAny("PROJCS", "PROJCRS"))
            return ContainsAny("CGCS", "CHINA2000", "SYSTEM2000") ? Cgcs2000 : Wgs84;
        if (ContainsAny("AUXILIARYSPHERE", "PSEUDOMERCATOR"))
            return WebMercator;
        return
            ContainsAny("GAUSSKRUGER", "TRANSVERSEMERCATOR")
            && numbers.FindLast(each => each.Kind is "UNIT" or "LENGTHUNIT").Value == 1
            && Parameter("LATITUDEOF") is null or 0
            && (Parameter("CENTRALMERIDIAN") ?? Parameter("LONGITUDEOF")) is { } meridian
            ? CreateGaussKruger(meridian, Parameter("FALSEEASTING") ?? 0, Parameter("FALSENORTHING") ?? 0, Parameter("SCALEFACTOR") ?? 1)
            : throw OtherProjection();

        bool ContainsAny(params string[] words) => words.Any(word => key.Contains(word, StringComparison.Ordinal));

        double? Parameter(string name) =>
            numbers
                .Where(each => each.Kind == "PARAMETER" && each.Name.StartsWith(name, StringComparison.Ordinal))
                .Select(each => (double?)each.Value)
                .FirstOrDefault();
    }

    /// <summary>The shapes in degrees.</summary>
    public ShapeLayer ToDegrees(List<Shape> shapes)
    {
        var geometries = shapes.Select(shape => shape.Geometry).OfType<Geometry>().ToList();
        var inMetres = geometries.Count > 0 && geometries.TrueForAll(geometry => Math.Abs(geometry.Coordinate.X) > 360);
        if (inMetres && Unproject is null)
            return this == OtherSystem ? throw OtherProjection() : new(shapes, "", DatumIsKnown: false) { InMetres = true };
        // Exporters that convert to degrees sometimes leave the old declaration.
        if (!inMetres && Unproject is not null)
            return new(shapes, "", DatumIsKnown: false);
        return new(
            Unproject is null ? shapes : shapes.ConvertAll(shape => shape with { Geometry = shape.Geometry?.ConvertCorners(Unproject) }),
            Words,
            DatumIsKnown
        );
    }

    private static CoordinateSystem CreateGaussKruger(double meridian, double east, double north = 0, double scale = 1) =>
        new(string.Create(CultureInfo.InvariantCulture, $"CGCS2000高斯-克吕格投影（中央经线{meridian:0.####}°）"), DatumIsKnown: true, (x, y) =>
            Projections.FromGaussKruger((x - east) / scale, (y - north) / scale, meridian)
        );

    private static ShapeException OtherProjection() =>
        new(Refusal.Of("shape-projection", "该文件的投影不是高斯-克吕格或Web墨卡托，本系统不能换算。请导出为CGCS2000经纬度坐标后重新上传。"));

    public static ShapeException OtherDatum(string name) =>
        new(Refusal.Of("shape-datum", $"文件用的是{name}，直接使用会偏差几十米到上百米，换算又需要当地的转换参数。{Advice}"));

    private static string ToKey(string name) => string.Concat(name.Where(char.IsAsciiLetterOrDigit)).ToUpperInvariant();

    [GeneratedRegex("[0-9]{1,6}$")]
    private static partial Regex LastNumber();

    [GeneratedRegex(
        """\b(SPHEROID|ELLIPSOID|PARAMETER|UNIT|LENGTHUNIT)\s*\[\s*"([^"]*)"\s*,\s*(-?[0-9]+(?:\.[0-9]*)?(?:E[-+]?[0-9]+)?)""",
        RegexOptions.IgnoreCase | RegexOptions.NonBacktracking
    )]
    private static partial Regex NamedNumber();
}
