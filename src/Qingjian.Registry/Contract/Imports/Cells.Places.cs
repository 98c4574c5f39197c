using NetTopologySuite.Geometries;
using Qingjian.Platform.Files.Shapes;
using Coordinates = Qingjian.Vocabulary.Coordinates;

namespace Qingjian.Registry.Contract.Imports;

/// <summary>Where a row will lie on the map.</summary>
/// <param name="Name">What the map calls it.</param>
/// <param name="Geometry">Degrees CGCS2000, as it will be stored.</param>
public sealed record DrawnRow(string Name, Geometry Geometry);

// The readers of divisions, areas and lines.
public sealed partial class Cells
{
    /// <summary>Begins the cell of a shape one of whose corners could not be read; the cause follows.</summary>
    internal const string UnreadCorner = "无法识别拐点：";

    private DrawnRow? drawnRow;

    /// <summary>The code of the division that a cell names, see <see cref="IDivisions.Read"/>. Empty for an empty cell; the text where the row is handed back
    /// or waits.</summary>
    /// <param name="title">Column.</param>
    /// <param name="divisions">Names and codes.</param>
    /// <param name="scope">Leading digits of the caller's area.</param>
    public string ReadDivision(string title, IDivisions divisions, string scope)
    {
        ArgumentNullException.ThrowIfNull(divisions);
        if (Optional(title) is not { } text)
            return "";
        var read = divisions.Read(text, scope);
        var names = read.Fitting.Select(one => divisions.NameOf(one.Code)).ToList();
        if (names.Count == 0)
            MarkUnreadable(title, read.Why!);
        if ((names.Count > 1 ? AskMeaning(title, text, names, read.Why!) : names.FirstOrDefault()) is not { } name)
            return text;
        var division = read.Fitting[names.IndexOf(name)];
        if (names.Count == 1 && text != division.Name && text != $"{division.Code} {name}" && text != $"{division.Code} {division.Name}")
            ReportStored(title, name, read.Why, byDefault: text == division.Code);
        return division.Code;
    }

    /// <summary>Puts the row on the map of the check page.</summary>
    /// <param name="name">What the map calls it.</param>
    /// <param name="longitude">Degrees CGCS2000, as it will be stored; null where the row has no place.</param>
    /// <param name="latitude">Degrees CGCS2000, as it will be stored; null where the row has no place.</param>
    public void PlaceOnMap(string name, double? longitude, double? latitude) =>
        drawnRow = (longitude, latitude) is ({ } east, { } north) && new Coordinates(east, north).AreInChina ? new(name, new Point(east, north)) : null;

    /// <summary>The area or the line of a cell as it will be stored, see <see cref="ShapeText"/>; null where the row is handed back or waits.</summary>
    internal Geometry? ReadShape(string title, string name, bool area, IDivisions divisions, string scope)
    {
        var text = Text(title);
        if (text.Length == 0 || text.StartsWith(UnreadCorner, StringComparison.Ordinal))
            return Refuse(text.Length > 0 ? text : $"该行没有{(area ? "面" : "线")}。请填写{title}；地图文件请核对图形的种类，以及是否损坏。");
        if (!ShapeText.Read(text, area).Try(out var read, out var why))
            return Refuse(why.Message);
        var callerDivision = scope.PadRight(6, '0');
        if (read.LacksMeridian)
        {
            // The central meridians of the 3° zones include those of the 6° zones.
            var corner = read with { Geometry = new Point(read.Geometry.Coordinate) };
            var meridians = Enumerable.Range(25, 21).Select(zone => 3 * zone).ToList();
            if (meridians.FindAll(meridian => !LiesOutside(corner.ToDegrees(meridian).Geometry)) is { Count: > 0 } fittingMeridians)
                meridians = fittingMeridians;
            var words = meridians.ConvertAll(meridian => string.Create(CultureInfo.InvariantCulture, $"中央经线{meridian}°"));
            if (
                (words.Count == 1 ? words[0] : AskMeaning(title, "没有带号的平面坐标", words, "无法判断中央经线，一般可见于坐标表的说明中。")) is not { } chosen
            )
                return null;
            read = read.ToDegrees(meridians[words.IndexOf(chosen)]);
        }
        if (!(area ? Outlines.BuildArea(read.Geometry) : Outlines.BuildLine(read.Geometry)).Try(out var shape, out why))
            return Refuse(why.Message);
        drawnRow = new(name, shape);
        var outside = LiesOutside(shape);
        if (outside && read.WasProjected)
            return Refuse($"平面坐标换算后不在{divisions.NameOf(callerDivision)}，请核对带号、中央经线和坐标系。");
        if (outside)
            Note(title, $"图形不在{divisions.NameOf(callerDivision)}，请核对坐标。");
        var parts = read.Geometry.NumGeometries;
        var joinedNote = parts > shape.NumGeometries ? (area ? $"{parts}块中重叠或相连的已合并。" : $"{parts}段已在端点相接处连成一条。") : "";
        var repairedNote = area && joinedNote.Length == 0 && !read.Geometry.IsValid ? "边界自相交或重合处已修整。" : "";
        ReportStored(title, Outlines.Describe(shape), $"{read.How}{joinedNote}{repairedNote}" is { Length: > 0 } how ? how : null);
        return shape;

        Geometry? Refuse(string message)
        {
            MarkUnreadable(title, message);
            return null;
        }

        // A sample of the corners is enough to decide.
        bool LiesOutside(Geometry geometry) =>
            geometry.Coordinates.Chunk((geometry.NumPoints / 8) + 1).All(some => divisions.IsOutside(callerDivision, some[0].X, some[0].Y));
    }
}
