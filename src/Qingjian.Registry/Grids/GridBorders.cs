using Qingjian.Platform.Files.Shapes;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Places;
using Qingjian.Registry.Sources;

namespace Qingjian.Registry.Grids;

/// <summary>Borders of grids: draw them, see them on the map, and ask whose grid a place lies in.</summary>
internal static class GridBorders
{
    internal sealed record Border(
        string Id,
        string Name,
        string Division,
        string Keeper,
        string Phone,
        string Workers,
        IReadOnlyList<double[][]> Rings,
        long Version
    );

    /// <param name="Shape">GeoJSON: a polygon, several, or features of them.</param>
    /// <param name="Datum">The datum of the shape.</param>
    /// <param name="Version">Of the border as the page showed it; 0 for the first.</param>
    internal sealed record Form(JsonElement Shape, Datum Datum = Datum.Cgcs2000, long Version = 0);

    public static void Map(RouteGroupBuilder grids)
    {
        grids.MapGet("/borders", List).Requires(Permission.ReadOwnReports).WithSummary("各网格的边界");
        grids.MapGet("/at", FindAt).Requires(Permission.ReadOwnReports).WithSummary("一个位置所在的网格");
        grids.MapPost("/borders/read", ReadGridFile.Handle).Requires(Permission.EditSources).DisableAntiforgery().WithSummary("读出地图文件或者拐点表里的面");
        grids.MapPut("/{id}/border", Draw).Requires(Permission.EditSources).WithSummary("设置网格的边界");
    }

    private static async Task<Ok<List<Border>>> List(RegistryDb db, CancellationToken ct) => TypedResults.Ok(await LoadAll(db, ct));

    /// <summary>The grids that hold a place, the smallest first.</summary>
    /// <param name="place">Longitude and latitude in degrees with a comma between, CGCS2000.</param>
    private static async Task<Outcome<List<Border>>> FindAt(string? place, RegistryDb db, CancellationToken ct)
    {
        if (
            place?.Split(',') is not [var east, var north]
            || !double.TryParse(east, NumberStyles.Float, CultureInfo.InvariantCulture, out var longitude)
            || !double.TryParse(north, NumberStyles.Float, CultureInfo.InvariantCulture, out var latitude)
        )
            return Refusal.OfField("grid-place", "place", "请填写经度和纬度，中间用逗号隔开。");
        var found = (await LoadAll(db, ct)).Select(border => (Border: border, Area: new Area(border.Rings)));
        return found
            .Where(each => each.Area.Contains(new Coordinates(longitude, latitude)))
            .OrderBy(each => (each.Area.East - each.Area.West) * (each.Area.North - each.Area.South))
            .Select(each => each.Border)
            .ToList();
    }

    private static async Task<List<Border>> LoadAll(RegistryDb db, CancellationToken ct) =>
        await db
            .Grids.AsNoTracking()
            .Join(
                db.GridBorders,
                g => g.Id,
                b => b.Id,
                (g, b) => new Border(g.Id, g.Name, g.Division, g.Keeper, PersonalText.MaskPhone(g.Phone), g.Workers, b.Rings, b.Version)
            )
            .ToListAsync(ct);

    [Signals("grids")]
    private static async Task<Outcome<Saved>> Draw(string id, Form form, RegistryDb db, Borders borders, Divisions divisions, CancellationToken ct)
    {
        if (await db.Grids.AsNoTracking().SingleOrDefaultAsync(g => g.Id == id, ct) is not { } grid)
            return Refusal.NotFound;
        var (rings, fault) = ReadRings(form);
        if (fault is not null)
            return Refusal.OfField("grid-border", "shape", fault);
        var area = new Area(rings);
        if (borders.Check(new((area.West + area.East) / 2, (area.South + area.North) / 2), grid.Division) == BorderVerdict.Outside)
            return Refusal.OfField("grid-elsewhere", "shape", $"所画范围不在{divisions.NameOf(grid.Division[..6])}，请核对网格和坐标系。");
        var border = await db.GridBorders.SingleOrDefaultAsync(b => b.Id == id, ct);
        if (border is null)
            db.Add(border = new GridBorder { Id = id });
        else
            db.ExpectVersion(border, form.Version);
        (border.Rings, border.Datum) = (rings, form.Datum);
        await db.Commit(new AuditRecord("grid.border", "grid", id, $"划定{grid.Name}的边界"), ct);
        return new Saved(id, border.Version, []);
    }

    private static (List<double[][]> Rings, string? Fault) ReadRings(Form form)
    {
        const string unreadable = "该图形不是GeoJSON的面。请导出Polygon或MultiPolygon，坐标为先经度后纬度的十进制度。";
        if (!ShapeReader.Read(form.Shape).Try(out var layer, out var why))
            return ([], why.Code == "shape-unreadable" ? unreadable : why.Message);
        if (layer.Shapes.Any(shape => shape.Geometry is null))
            return ([], unreadable);
        var drawn = NetTopologySuite.Geometries.GeometryFactory.Default.BuildGeometry(layer.Shapes.Select(shape => shape.Geometry!));
        if (drawn.NumPoints > Outline.MaxCorners)
            return ([], $"边界超过{Outline.MaxCorners}个点，请先简化再导入。");
        return Outlines.BuildArea(drawn).Try(out var area, out why) ? (Outline.ToRings(Outline.Of(area, form.Datum)), null) : ([], why.Message);
    }
}
