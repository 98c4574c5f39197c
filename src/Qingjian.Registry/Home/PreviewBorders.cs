using NetTopologySuite.Geometries;
using Qingjian.Platform.Files.Shapes;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Places;

namespace Qingjian.Registry.Home;

/// <summary>Shows what a file or 天地图 holds, as it would be stored, with the division proposed for each shape. Nothing is stored.</summary>
internal static class PreviewBorders
{
    public const int MaxShapes = 400;

    // The most corners sent to a telephone for one map.
    private const int MaxTotalCorners = 60_000;

    /// <param name="Name">What the file calls it.</param>
    /// <param name="Division">Null where none fits.</param>
    /// <param name="Polygons">CGCS2000; each polygon as its outer ring and its holes.</param>
    internal sealed record Found(string Name, string? Division, IReadOnlyList<double[][][]> Polygons);

    /// <param name="System">The coordinate system that the file declares; empty for none.</param>
    /// <param name="AsksDatum">The file may be GCJ-02 or BD-09 without saying so, and the caller has not said which it is.</param>
    /// <param name="Notes">What was left out, and what looks wrong.</param>
    internal sealed record Preview(IReadOnlyList<Found> Shapes, string System, bool AsksDatum, IReadOnlyList<string> Notes);

    public static async Task<Outcome<Preview>> FromFile(
        IFormFile file,
        string? datum,
        RegistryDb db,
        IHomeBureau home,
        IDivisions divisions,
        CancellationToken ct
    )
    {
        if (await home.Division(ct) is not { } homeCode)
            return ChooseHome.NotChosen;
        if (!Enum.TryParse<Datum>(datum ?? nameof(Datum.Unknown), ignoreCase: true, out var chosenDatum) || !Enum.IsDefined(chosenDatum))
            return Refusal.OfField("border-datum", "datum", "请从列出的坐标系中选择。");
        var bytes = new byte[file.Length];
        await using (var content = file.OpenReadStream())
            await content.ReadExactlyAsync(bytes, ct);
        return ShapeReader.Read(bytes).Try(out var layer, out var why) ? await BuildPreview(layer, chosenDatum, [], homeCode, db, divisions, ct) : why;
    }

    public static async Task<Outcome<Preview>> FromTianditu(
        TiandituBorders tianditu,
        RegistryDb db,
        IHomeBureau home,
        Divisions divisions,
        CancellationToken ct
    )
    {
        if (await home.Division(ct) is not { } homeCode)
            return ChooseHome.NotChosen;
        List<Division> wanted = [.. divisions.Counties(homeCode).Where(one => !divisions.IsZone(one.Code))];
        if (!(await tianditu.Fetch(wanted, ct)).Try(out var shapes, out var why))
            return why;
        var missingNames = string.Join('、', wanted.Where((_, at) => shapes[at].Geometry is null).Select(one => one.Name));
        var layer = new ShapeLayer(shapes.FindAll(shape => shape.Geometry is not null), "CGCS2000经纬度", DatumIsKnown: true);
        return layer.Shapes.Count == 0
            ? Refusal.Of("tianditu-empty", $"天地图未返回{missingNames}的边界，请改用边界文件。")
            : await BuildPreview(
                layer,
                Datum.Cgcs2000,
                missingNames.Length > 0 ? [$"天地图未返回{missingNames}的边界，可以另用文件导入。"] : [],
                homeCode,
                db,
                divisions,
                ct
            );
    }

    private static async Task<Outcome<Preview>> BuildPreview(
        ShapeLayer layer,
        Datum datum,
        List<string> notes,
        string homeCode,
        RegistryDb db,
        IDivisions divisions,
        CancellationToken ct
    )
    {
        var shapes = layer.Shapes.Where(shape => shape.Geometry?.Dimension == Dimension.Surface).ToList();
        if (shapes.Count == 0)
            return Refusal.Of("border-no-area", "文件中没有面，只有点或线，或图形已损坏。请导出行政区的面图层。");
        if (layer.Shapes.Count - shapes.Count is > 0 and var others)
            notes.Add($"另有{others}个图形不是面或已损坏，未列出。");
        var all = shapes
            .Zip(new MatchShapes(divisions.ListSubtree(homeCode)).MatchAll(shapes), (shape, division) => (Shape: shape, Division: division))
            .ToList();
        if (all.Count > MaxShapes)
        {
            var unmatchedCount = all.RemoveAll(one => one.Division is null);
            if (all.Count is 0 or > MaxShapes)
                return Refusal.Of("border-too-many", $"文件中有{shapes.Count}个面，一次最多{MaxShapes}个。请只导出{divisions.NameOf(homeCode)}的区县一级。");
            notes.Add($"另有{unmatchedCount}个面无法对应{divisions.NameOf(homeCode)}的区划，未列出。");
        }

        List<Found> found = [];
        foreach (var (shape, division) in all)
        {
            ct.ThrowIfCancellationRequested();
            var name = UserInput.Line(MatchShapes.Label(shape) ?? division?.Name ?? $"第{found.Count + 1}个面");
            name = string.Concat(name.EnumerateRunes().Take(30));
            var area = Outline.Of(shape.Geometry, layer.DatumIsKnown ? Datum.Cgcs2000 : datum);
            if (Outline.CheckInChina(area) is { } abroad)
                return Refusal.Of("border-abroad", $"“{name}”的{abroad}投影坐标请核对 .prj 中的带号和中央经线。");
            if (Outline.ToPolygons(Outline.Simplify(area, Math.Clamp(MaxTotalCorners / all.Count, 400, 4_000))) is { Count: > 0 } polygons)
                found.Add(new(name, division?.Code, polygons));
            else
                notes.Add($"“{name}”无法围成一个面，未列出。");
        }
        if (found.Count == 0)
            return Refusal.Of("border-no-area", "文件中的图形无法围成面。请重新导出行政区的面图层。");
        if (await CheckSourcesInside(found, db, ct) is { } warning)
            notes.Add(warning);
        return new Preview(found, layer.System, !layer.DatumIsKnown && datum == Datum.Unknown, notes);
    }

    // Warns if most sampled sources lie outside the borders. A wrong zone or a wrong file can move a border far without anybody noticing on an empty map.
    private static async Task<string?> CheckSourcesInside(List<Found> found, RegistryDb db, CancellationToken ct)
    {
        var matched = found.FindAll(one => one.Division is { Length: 6 });
        var (codes, areas) = (matched.ConvertAll(one => one.Division!), matched.ConvertAll(one => new Area([.. one.Polygons.SelectMany(rings => rings)])));
        var places = await db
            .Enterprises.Where(e => e.Longitude != null && e.Latitude != null && codes.Contains(e.Division.Substring(0, 6)))
            .OrderBy(e => e.Id)
            .Select(e => new { e.Longitude, e.Latitude })
            .Take(500)
            .ToListAsync(ct);
        var outside = places.Count(at => !areas.Exists(area => area.Contains(new(at.Longitude!.Value, at.Latitude!.Value))));
        return outside * 2 > places.Count ? $"抽查这些区域已登记的{places.Count}家污染源，有{outside}家在边界之外。请核对文件及其坐标系。" : null;
    }
}
