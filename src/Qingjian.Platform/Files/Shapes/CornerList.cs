using NetTopologySuite.Geometries;
using Coordinates = Qingjian.Vocabulary.Coordinates;

namespace Qingjian.Platform.Files.Shapes;

/// <summary>Parses corners as people list them: in decimal degrees, in minutes and seconds or in metres, with or without their numbers and heights. Semicolons
/// and brackets separate rings or lines, unless every separated part holds only one corner.</summary>
internal static partial class CornerList
{
    private const double HighestMetres = 9_000;

    /// <summary>How many numbers a corner has, and whether the first is the corner's ordinal.</summary>
    private static readonly (int Size, bool Counted)[] Layouts = [(2, false), (3, true), (3, false), (4, true)];

    public static Geometry Read(string text, bool area)
    {
        List<Coordinate[]> parts = [.. Gap().Split(Label().Replace(text, " ")).SelectMany(SplitParts).Select(ToCorners)];
        if (area)
            parts = [.. parts.SelectMany(SplitRings)];
        if (parts.Count == 0 || parts.Exists(part => part.Length < (area ? 3 : 2)))
            throw new ShapeException(
                Refusal.Of("shape-few", $"{(area ? "每圈至少要有3个点" : "一条线至少要有2个点")}，每点先经度后纬度，如110.1 33.8, 110.2 33.8, 110.2 33.7。")
            );
        return area ? Outlines.NestRings(parts) : ClosingFactory.Instance.BuildGeometry(parts.Select(ClosingFactory.Instance.CreateLineString));
    }

    private static List<List<double>> SplitParts(string text)
    {
        var parts = text.Split(';', ')', ']').Select(ParseNumbers).Where(numbers => numbers.Count > 0).ToList();
        var areCorners = parts.TrueForAll(numbers => numbers.Count < 4 || (numbers.Count == 4 && !IsPlace(numbers[0], numbers[1])));
        return areCorners && parts.Count > 0
            ?
            [
                [.. parts.SelectMany(numbers => numbers)],
            ]
            : parts;
    }

    private static List<double> ParseNumbers(string text)
    {
        var found = Number().Matches(text);
        List<double> numbers = [.. found.Select(number => Value(number.Groups["number"].Value))];
        // If latitude and longitude are labelled, the latitude may come first.
        for (var at = 1; at < numbers.Count; at++)
            if (found[at - 1].Groups["north"].Success && found[at].Groups["east"].Success && found[0].Groups["north"].Success)
                (numbers[at - 1], numbers[at], at) = (numbers[at], numbers[at - 1], at + 1);
        return numbers;

        static double Value(string number) =>
            double.TryParse(number, NumberStyles.Float, CultureInfo.InvariantCulture, out var plain) ? plain
            : UserInput.ReadDegrees(number).Try(out var degrees, out var why) ? degrees
            : throw new ShapeException(why);
    }

    // A longitude of China is never one of its latitudes, so that a wrong layout does not fit.
    private static Coordinate[] ToCorners(List<double> numbers)
    {
        if (numbers.Count > 4 * Outlines.MaxCorners)
            throw new ShapeException(Outlines.TooLarge);
        foreach (var (size, hasOrdinal) in Layouts.Where(layout => numbers.Count % layout.Size == 0))
        {
            var (groups, first) = (numbers.Chunk(size).ToList(), hasOrdinal ? 1 : 0);
            var heights = size > first + 2 ? groups.Select(group => Math.Abs(group[^1])) : [];
            var fits = groups.TrueForAll(group => IsPlace(group[first], group[first + 1]) && (!hasOrdinal || double.IsInteger(group[0])));
            if (fits && heights.All(height => height < HighestMetres))
                return [.. groups.Select(group => new Coordinate(group[first], group[first + 1]))];
        }
        if (numbers.Count % 2 == 1)
            throw new ShapeException(Refusal.Of("shape-odd", $"共有{numbers.Count}个数，无法配对：有的点缺少经度或纬度，或夹有其他数字，请核对。"));
        // No layout fits. The code that converts these pairs reports which of them lies outside China.
        return [.. numbers.Chunk(2).Select(pair => new Coordinate(pair[0], pair[1]))];
    }

    private static bool IsPlace(double one, double other) =>
        new Coordinates(one, other).AreInChina || ShapeText.AreMetres(one, other) || ShapeText.AreMetres(other, one);

    // A ring ends where it comes back to its first corner.
    private static IEnumerable<Coordinate[]> SplitRings(Coordinate[] corners)
    {
        List<Coordinate> ring = [];
        foreach (var corner in corners.Where((each, at) => at < 3 || !each.Equals2D(corners[0]) || !each.Equals2D(corners[at - 1])))
        {
            ring.Add(corner);
            if (ring.Count < 4 || !corner.Equals2D(ring[0]))
                continue;
            yield return [.. ring];
            ring.Clear();
        }
        if (ring.Count > 0)
            yield return [.. ring];
    }

    [GeneratedRegex(@"\||\n *\r?\n|[\])] *[\])]")]
    private static partial Regex Gap();

    // Matches corner labels: J1, 拐点1, 1号, 1#, (1). The letter of E110.1 or X3741000 is not a label.
    [GeneratedRegex(@"(?<![A-Za-z0-9.])[A-DF-MO-WZ][A-Z]?[0-9]{1,4}(?![0-9.°度])|(点|地块)[0-9]{1,4}(?![0-9.°度])|(?<![0-9.])[0-9]{1,4}[号#]|\([0-9]{1,4}\)")]
    private static partial Regex Label();

    [GeneratedRegex(
        """((?<north>北纬|纬度|(?<![A-Z])N)|(?<east>东经|经度|(?<![A-Z])E))?[:= ]?"""
            + """(?<number>[0-9]{1,3}[°度º˚] ?[0-9]{1,2}(\.[0-9]+)?[′'’分]( ?[0-9]{1,2}(\.[0-9]+)?([″"”秒]|['′’]{2})|[0-9]{1,2}(\.[0-9]+)?)?"""
            + """|-?[0-9]+(\.[0-9]+)?([eE][-+]?[0-9]{1,2}(?![0-9.°]))?)[°度]?((?<north>N)|(?<east>E))?"""
    )]
    private static partial Regex Number();
}
