using NetTopologySuite.Geometries;
using NetTopologySuite.IO;
using Coordinates = Qingjian.Vocabulary.Coordinates;

namespace Qingjian.Platform.Files.Shapes;

/// <summary>An area or a line as it stands in a cell: well-known text, GeoJSON, or a list of corners in degrees or in the metres of Gauss-Krüger. Words
/// before it may name its coordinate system.</summary>
/// <param name="Geometry">Degrees CGCS2000; metres east and north while <see cref="LacksMeridian"/>.</param>
/// <param name="How">What was converted or assumed, in whole sentences; empty where nothing was.</param>
public sealed partial record ShapeText(Geometry Geometry, string How)
{
    /// <summary>Stands between the texts of several rows that make one shape.</summary>
    public const string RowSeparator = " + ";

    private const int LongestOfficeCell = 32_767,
        MaxDepth = 12;

    private const double FalseEasting = 500_000;

    /// <summary>True if the metres contain no zone number and no central meridian was named.</summary>
    public bool LacksMeridian { get; private init; }

    /// <summary>True if the shape was converted from metres, so a wrong zone may have moved it far.</summary>
    public bool WasProjected { get; private init; }

    /// <summary>Converts the shape to degrees, using a central meridian that the caller has determined.</summary>
    public ShapeText ToDegrees(double meridian) =>
        new(
            Geometry.ConvertCorners((east, north) => Projections.FromGaussKruger((east % 1e6) - FalseEasting, north, meridian)),
            string.Create(
                CultureInfo.InvariantCulture,
                $"{How}平面坐标已按CGCS2000高斯-克吕格投影（中央经线{meridian:0.####}°）换算；西安80、北京54的坐标不适用此换算，会偏差几十米以上。"
            )
        )
        {
            WasProjected = true,
        };

    /// <summary>The words of a title or a heading that name a coordinate system, as <see cref="Read"/> understands them before the corners.</summary>
    public static string ExtractSystemWords(string words) =>
        string.Join(' ', SystemWords().Matches(UserInput.ToHalfWidth(words)).Select(found => found.Value).Distinct());

    /// <summary>Whether some words name a datum that cannot be converted.</summary>
    public static bool NamesOldDatum(string words) => SystemWords().Matches(UserInput.ToHalfWidth(words)).Any(found => found.Groups["old"].Success);

    /// <summary>A geometry as well-known text, without heights.</summary>
    public static string Write(Geometry geometry) => new WKTWriter(2).Write(geometry);

    /// <summary>Reads a cell.</summary>
    /// <param name="typed">Its text.</param>
    /// <param name="area">Lists of corners are rings, and not lines.</param>
    public static Outcome<ShapeText> Read(string typed, bool area)
    {
        ArgumentNullException.ThrowIfNull(typed);
        if (typed.Length is LongestOfficeCell or LongestOfficeCell - 1 && typed[^1] != ')')
            return Refusal.Of("shape-cut", $"表格软件的单元格最多{LongestOfficeCell}个字，后面的点已被截断。请上传原来的地图文件，或每个拐点写一行。");
        try
        {
            var pieces = UserInput.ToHalfWidth(typed).Split(RowSeparator).Select(piece => ParsePiece(piece, area)).ToList();
            if (pieces.DistinctBy(piece => piece.LacksMeridian).Count() > 1)
                return Refusal.Of("shape-mixed", "经纬度和没有带号的平面坐标混在一起，请统一。");
            return pieces[0] with
            {
                Geometry = ClosingFactory.Instance.BuildGeometry(pieces.Select(piece => piece.Geometry)),
                How = string.Concat(pieces.Select(piece => piece.How).Distinct()),
            };
        }
        catch (ShapeException refused)
        {
            return refused.Why;
        }
        // The library may throw any kind of exception for a broken text.
        catch (Exception fault) when (fault is not OutOfMemoryException)
        {
            return BrokenText;
        }
    }

    private static Refusal BrokenText => Refusal.Of("shape-unreadable", "坐标文本不完整或格式不正确：括号没有配对、缺少数字，或含有圆弧。请重新导出。");

    private static ShapeText ParsePiece(string text, bool area)
    {
        if (text.TrimStart() is ['{', ..])
        {
            if (!ShapeReader.Read(text).Try(out var layer, out var why) || layer.Shapes.Count == 0 || layer.Shapes.Any(shape => shape.Geometry is null))
                throw new ShapeException(why is null || why == ShapeReader.Unreadable ? BrokenText : why);
            var all = ClosingFactory.Instance.BuildGeometry(layer.Shapes.Select(shape => shape.Geometry!));
            return layer.InMetres ? FromMetres(all, meridian: null) : new(all, "");
        }
        var systemMatches = SystemWords().Matches(text);
        if (FindGroup("old") is { } old)
            throw CoordinateSystem.OtherDatum(old.Contains("54", StringComparison.Ordinal) ? CoordinateSystem.Beijing54 : CoordinateSystem.Xian80);
        var coordinateText = SystemWords().Replace(text, " ");
        var geometry = Keyword().IsMatch(coordinateText) ? ParseWkt(coordinateText) : CornerList.Read(coordinateText, area);
        if (geometry.IsEmpty)
            throw new ShapeException(Refusal.Of("shape-empty", "图形是空的，没有坐标。"));
        if (
            FindGroup("srid") is { } srid
            && CoordinateSystem.FromName(srid).ToDegrees([new(new Dictionary<string, string>(), geometry)]) is { InMetres: false } moved
        )
            return new(moved.Shapes[0].Geometry!, geometry.Coordinate.X > 360 ? $"已由{moved.System}换算。" : "");
        if (geometry.Coordinates.All(corner => Math.Min(corner.X, corner.Y) > 360))
            return FromMetres(geometry, FindGroup("meridian") is { } meridian ? double.Parse(meridian, CultureInfo.InvariantCulture) : null);
        return FindGroup("gcj") is not null ? new(geometry.ConvertCorners(Coordinates.FromGcj02), "已由GCJ-02换算为CGCS2000。")
            : FindGroup("bd") is not null ? new(geometry.ConvertCorners(Coordinates.FromBd09), "已由BD-09换算为CGCS2000。")
            : new(geometry, "");

        string? FindGroup(string group) => systemMatches.Select(found => found.Groups[group]).FirstOrDefault(found => found.Success)?.Value;
    }

    /// <summary>Whether two numbers can be metres east and north in China, with or without the number of the zone.</summary>
    internal static bool AreMetres(double east, double north) =>
        north is > 1_000_000 and < 6_100_000 && east % 1e6 is > 100_000 and < 900_000 && Math.Floor(east / 1e6) is 0 or (>= 13 and <= 23) or (>= 25 and <= 45);

    // Surveyors write north first, map programs east.
    private static ShapeText FromMetres(Geometry geometry, double? meridian)
    {
        var first = geometry.Coordinate;
        var plane = AreMetres(first.X, first.Y) ? geometry : geometry.ConvertCorners((north, east) => new(east, north));
        var zone = Math.Floor(plane.Coordinate.X / 1e6);
        if (plane.Coordinates.FirstOrDefault(corner => !AreMetres(corner.X, corner.Y) || Math.Floor(corner.X / 1e6) != zone) is { } badCorner)
            throw new ShapeException(
                Refusal.Of(
                    "shape-projection",
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"坐标（{badCorner.X:0.###}，{badCorner.Y:0.###}）不是经纬度，也不是同一个带的高斯-克吕格坐标。请核对位数；地方坐标系请先换算为CGCS2000。"
                    )
                )
            );
        var read = new ShapeText(plane, "");
        return zone > 0 ? read.ToDegrees(zone < 24 ? (6 * zone) - 3 : 3 * zone)
            : meridian is { } named ? read.ToDegrees(named)
            : read with { LacksMeridian = true };
    }

    // Splits the text first, because the library stops after the first geometry and does not limit the nesting of brackets.
    private static Geometry ParseWkt(string text)
    {
        var (reader, found, depth, from) = (new WKTReader { FixStructure = true }, new List<Geometry>(), 0, 0);
        for (var at = 0; at < text.Length; at++)
            if (text[at] == '(' && ++depth > MaxDepth)
                throw new ShapeException(BrokenText);
            else if (text[at] == ')' && --depth == 0)
            {
                found.Add(reader.Read(text[from..(at + 1)].TrimStart(' ', ',', ';', ':', '\r', '\n', '"')));
                from = at + 1;
            }
        return depth != 0 || text[from..].Any(char.IsAsciiDigit) ? throw new ShapeException(BrokenText) : ClosingFactory.Instance.BuildGeometry(found);
    }

    [GeneratedRegex("POLYGON|LINESTRING|POINT|GEOMETRYCOLLECTION|CURVE|CIRCULAR|SURFACE", RegexOptions.IgnoreCase)]
    private static partial Regex Keyword();

    [GeneratedRegex(
        @"(?<old>西安(19)?80|北京(19)?54|1980年?西安|1954年?北京|(?<![0-9.])(80|54)(西安|北京|坐标系))|(?<gcj>GCJ-?02|高德|腾讯|火星坐标)|(?<bd>BD-?09|百度)"
            + @"|CGCS ?2000|2000年?国家大地|(?<![0-9.])2000坐标系|WGS-? ?(19)?84|[36][度°]分?带"
            + @"|中央(经线|子午线)[:为 ]*(东经)?(?<meridian>[0-9]{2,3}(\.[0-9]+)?)(?![0-9.])(?![°度] ?[0-9]+[′'分])[°度]?"
            + @"|(SRID=|EPSG:)(?<srid>[0-9]{4,6});?",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex SystemWords();
}
