using NetTopologySuite.Geometries;
using NetTopologySuite.Geometries.Utilities;
using NetTopologySuite.Index.KdTree;
using NetTopologySuite.Operation.Linemerge;
using NetTopologySuite.Operation.OverlayNG;
using NetTopologySuite.Operation.Valid;
using Coordinates = Qingjian.Vocabulary.Coordinates;

namespace Qingjian.Platform.Files.Shapes;

/// <summary>Makes one area or one line of whatever a file or a cell holds, in degrees. No stretch and no ground is added that was not drawn.</summary>
public static class Outlines
{
    /// <summary>Most corners of one area or line.</summary>
    public const int MaxCorners = 200_000;

    /// <summary>Most rings or lines in one shape.</summary>
    internal const int MaxParts = 5_000;

    /// <summary>Line ends within this distance are joined: about a metre, in degrees.</summary>
    private const double JoinTolerance = 1e-5;

    /// <summary>A line counts as closed if its ends are at most this share of its length apart, since a person who walks round an area stops short of the
    /// start.</summary>
    private const double OpenShare = 0.05;

    /// <summary>Loops that hold less than this share of a ring's area are surveying errors, and are repaired.</summary>
    private const double LoopShare = 0.01;

    internal static Refusal TooLarge { get; } =
        Refusal.Of("shape-too-large", $"一个图形最多{MaxCorners / 10_000}万个点、{MaxParts}块，请先抽稀，或分成几个图形。");

    /// <summary>The union of the polygons, each without its holes. Where there are only lines, they have to close.</summary>
    public static Outcome<Geometry> BuildArea(Geometry drawn)
    {
        if (!CheckAndRound(drawn).Try(out var geometry, out var why))
            return why;
        List<Polygon> polygons = [.. PolygonExtracter.GetPolygons(geometry).Cast<Polygon>().Where(polygon => !polygon.IsEmpty)];
        if (polygons.Count == 0)
        {
            var lines = JoinLines(geometry);
            if (lines.Count == 0)
                return Refusal.Of("shape-no-area", "只有点，未找到封闭的边界。请导出面，每圈至少三个点。");
            if (lines.Find(line => line.NumPoints < 3 || line.StartPoint.Distance(line.EndPoint) > OpenShare * line.Length) is { } open)
                return Refusal.Of(
                    "shape-no-area",
                    $"这是没有闭合的线，两端相距{FormatDistance(open.StartPoint.Coordinate, open.EndPoint.Coordinate)}。请导出面。"
                );
            polygons = [.. NestRings(lines.Select(line => line.Coordinates)).Geometries.Cast<Polygon>()];
        }
        var multiPolygon = ClosingFactory.Instance.CreateMultiPolygon([.. polygons]);
        if (multiPolygon.IsValid)
            return multiPolygon;
        foreach (var shell in polygons.Select(polygon => ClosingFactory.Instance.CreatePolygon(polygon.Shell)))
            if (new IsValidOp(shell).ValidationError is { } crossing && GeometryFixer.Fix(shell).Area is > 0 and var repairedArea)
                if (Math.Abs(repairedArea - shell.Area) > 2 * LoopShare * repairedArea)
                    return Refusal.Of("shape-crossed", $"边界在{FormatCorner(crossing.Coordinate)}附近自相交，请核对拐点的顺序和数值。");
        var union = OverlayNGRobust.Union(polygons.ConvertAll(polygon => GeometryFixer.Fix(polygon)));
        return union is { Area: > 0 } ? CheckAndRound(union) : Refusal.Of("shape-no-area", "这些点重合或在一条直线上，无法围成面，请核对。");
    }

    /// <summary>The parts of a line in whatever order and direction, joined where their ends meet.</summary>
    public static Outcome<Geometry> BuildLine(Geometry drawn)
    {
        if (!CheckAndRound(drawn).Try(out var geometry, out var why))
            return why;
        var lines = JoinLines(geometry);
        if (lines is [var only])
            return only;
        if (lines.Count == 0)
            return Refusal.Of("shape-no-line", geometry.Dimension == Dimension.Surface ? "这是面，不是线。请导出中心线。" : "一条线至少要有两个不同的点。");
        var (end, other) = Ends(lines[0]).SelectMany(_ => lines.Skip(1).SelectMany(Ends), (a, b) => (a, b)).MinBy(pair => pair.a.Distance(pair.b));
        return Refusal.Of(
            "shape-parted",
            end.Equals2D(other)
                ? $"该条线在{FormatCorner(end)}分叉。请每个分支写一行，各有自己的编码。"
                : $"该条线断成{lines.Count}段，{FormatCorner(end)}处与下一段相距{FormatDistance(end, other)}。请将断开处连上，或每段写一行，各有自己的编码。"
        );

        static Coordinate[] Ends(LineString line) => [line.StartPoint.Coordinate, line.EndPoint.Coordinate];
    }

    /// <summary>Builds polygons from rings that are not marked as holes: a ring inside another is a hole, and a ring inside a hole is land again.</summary>
    internal static MultiPolygon NestRings(IEnumerable<Coordinate[]> rings)
    {
        var all = rings.Take(MaxParts + 1).Select(ring => ClosingFactory.Polygon([ring])).ToList();
        if (all.Count > MaxParts)
            throw new ShapeException(TooLarge);
        var (areas, outer) = (all.ConvertAll(ring => ring.Area), new int?[all.Count]);
        var repairedRings = all.ConvertAll(ring => new Lazy<Geometry>(() => GeometryFixer.Fix(ring)));
        var larger = new List<int>();
        foreach (var ring in Enumerable.Range(0, all.Count).OrderByDescending(at => areas[at]))
        {
            var around = larger.FindLastIndex(other =>
                areas[other] > areas[ring] * (1 + 1e-9)
                && all[other].EnvelopeInternal.Covers(all[ring].EnvelopeInternal)
                && repairedRings[other].Value.Covers(repairedRings[ring].Value)
            );
            if (around >= 0 && outer[larger[around]] is null)
                outer[ring] = larger[around];
            larger.Add(ring);
        }
        var holes = Enumerable.Range(0, all.Count).ToLookup(ring => outer[ring]);
        var factory = ClosingFactory.Instance;
        return factory.CreateMultiPolygon([
            .. holes[null].Select(ring => factory.CreatePolygon(all[ring].Shell, [.. holes[ring].Select(hole => all[hole].Shell)])),
        ]);
    }

    private static List<LineString> JoinLines(Geometry geometry)
    {
        List<LineString> parts = [.. LineStringExtracter.GetLines(geometry).Cast<LineString>().Where(line => line.Length > 0).Distinct()];
        if (parts.Count < 2)
            return parts;
        var (ends, merger) = (new KdTree<object>(JoinTolerance), new LineMerger());
        foreach (var corners in parts.Select(part => part.Coordinates))
            merger.Add(geometry.Factory.CreateLineString([ends.Insert(corners[0]).Coordinate, .. corners[1..^1], ends.Insert(corners[^1]).Coordinate]));
        return [.. merger.GetMergedLineStrings().Cast<LineString>()];
    }

    // Rounds the corners to about a decimetre, the precision at which they are stored.
    private static Outcome<Geometry> CheckAndRound(Geometry geometry)
    {
        ArgumentNullException.ThrowIfNull(geometry);
        if (geometry.NumPoints > MaxCorners || LinearComponentExtracter.GetLines(geometry).Count > MaxParts)
            return TooLarge;
        if (geometry.Coordinates.FirstOrDefault(corner => !new Coordinates(corner.X, corner.Y).AreInChina) is { } foreignCorner)
            return RefuseAbroad(foreignCorner);
        return geometry.ConvertCorners((x, y) => new(x.RoundTo(6), y.RoundTo(6)));
    }

    private static Refusal RefuseAbroad(Coordinate corner) =>
        Refusal.Of(
            "shape-abroad",
            $"坐标{FormatCorner(corner)}不在中国范围内{(new Coordinates(corner.Y, corner.X).AreInChina ? "，经度和纬度可能填反" : "")}，请用先经度后纬度的十进制度。"
        );

    private static string FormatCorner(Coordinate corner) => string.Create(CultureInfo.InvariantCulture, $"（{corner.X:0.######}，{corner.Y:0.######}）");

    private static string FormatDistance(Coordinate one, Coordinate other) =>
        new Coordinates(one.X, one.Y).MetresTo(new(other.X, other.Y)) is var metres && metres < 1000
            ? string.Create(CultureInfo.InvariantCulture, $"{metres:0}米")
            : string.Create(CultureInfo.InvariantCulture, $"{metres / 1000:0.#}公里");

    /// <summary>An area or a line in a few words: 3块，12个拐点，面积12.33平方公里.</summary>
    public static string Describe(Geometry shape)
    {
        ArgumentNullException.ThrowIfNull(shape);
        if (shape is LineString line)
        {
            var metres = line.Coordinates.Zip(line.Coordinates.Skip(1), (a, b) => new Coordinates(a.X, a.Y).MetresTo(new(b.X, b.Y))).Sum();
            return string.Create(CultureInfo.InvariantCulture, $"1条线，{line.NumPoints}个点，长{metres / 1000:0.##}公里");
        }
        var holes = PolygonExtracter.GetPolygons(shape).Cast<Polygon>().Sum(polygon => polygon.NumInteriorRings);
        var degree = double.DegreesToRadians(Coordinates.EarthRadius);
        var squareMetres = shape.Area * degree * degree * Math.Cos(double.DegreesToRadians(shape.EnvelopeInternal.Centre.Y));
        var size =
            squareMetres < 100_000 ? FormattableString.Invariant($"{squareMetres:0}平方米") : FormattableString.Invariant($"{squareMetres / 1e6:0.##}平方公里");
        return $"{shape.NumGeometries}块，{(holes > 0 ? $"中间挖去{holes}处，" : "")}{shape.NumPoints - shape.NumGeometries - holes}个拐点，面积约{size}";
    }
}
