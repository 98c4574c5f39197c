using NetTopologySuite.Geometries;
using NetTopologySuite.Operation.OverlayNG;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Places;

namespace Qingjian.Registry.Home;

/// <summary>Stores the borders that a preview showed, in place of those that their divisions had, and removes borders. Sources keep their divisions.</summary>
internal static class KeepBorders
{
    /// <param name="Polygons">CGCS2000; each polygon as its outer ring and its holes.</param>
    internal sealed record Piece(string Division, IReadOnlyList<double[][][]> Polygons);

    /// <param name="Origin">Name of the file, or 天地图.</param>
    /// <param name="Pieces">Several pieces of one division are joined.</param>
    internal sealed record Request([FormField("来源", MaxLength = 200)] string Origin, IReadOnlyList<Piece> Pieces);

    internal sealed record Removal(IReadOnlyList<string> Divisions);

    public static async Task<Refusal?> Store(
        [Validated] Request request,
        RegistryDb db,
        IHomeBureau home,
        IDivisions divisions,
        OwnPlaces ownPlaces,
        CancellationToken ct
    )
    {
        if (await home.Division(ct) is not { } homeCode)
            return ChooseHome.NotChosen;
        if (request.Pieces.Count is 0 or > PreviewBorders.MaxShapes)
            return Refuse($"请为1至{PreviewBorders.MaxShapes}个图形选定对应的区域。");
        await ownPlaces.Refresh(ct);
        var allowedDivisions = divisions
            .ListSubtree(homeCode)
            .Where(one => DivisionPaths.Contains(db.Caller.DivisionCode, one.Code))
            .ToDictionary(one => one.Code);
        List<DivisionBorder> newBorders = [];
        foreach (var pieces in request.Pieces.GroupBy(piece => piece?.Division ?? ""))
        {
            if (!allowedDivisions.TryGetValue(pieces.Key, out var division))
                return Refuse($"{divisions.NameOf(pieces.Key)}不在本系统的行政区划或您的管辖范围内，请另选区域，或不导入该图形。");
            if (!pieces.All(piece => Outline.IsClosed(piece.Polygons)))
                return Refuse($"{division.Name}的边界未闭合，请重新选择文件。");
            var areas = pieces.Select(piece => Outline.Of(piece.Polygons)).ToList();
            if (areas.Select(Outline.CheckInChina).OfType<string>().FirstOrDefault() is { } abroadFault)
                return Refuse($"{division.Name}的{abroadFault}");
            var whole = OverlayNGRobust.Union(areas.ConvertAll<Geometry>(area => Outline.Simplify(area, Outline.MaxCorners)));
            whole = Outline.Simplify(whole, Outline.MaxCorners);
            if (whole.IsEmpty || whole.NumPoints > Outline.MaxCorners)
                return Refuse($"{division.Name}的边界无法围成面，或超过{Outline.MaxCorners}个点，请先简化再导入。");
            newBorders.Add(
                new()
                {
                    Id = NewId.Make(),
                    Code = division.Code,
                    Polygons = Outline.ToPolygons(whole),
                    Origin = UserInput.Line(request.Origin),
                    LoadedAt = db.Now,
                }
            );
        }
        var codes = newBorders.ConvertAll(border => border.Code);
        db.RemoveRange(await db.Set<DivisionBorder>().Where(border => codes.Contains(border.Code)).ToListAsync(ct));
        db.AddRange(newBorders);
        await db.Commit(new AuditRecord("border.load", "division", homeCode, $"载入{DescribeDivisions(codes, divisions)}的边界"), ct);
        await ownPlaces.NotifyChanged();
        return null;
    }

    public static async Task<Refusal?> Remove(Removal request, RegistryDb db, IDivisions divisions, OwnPlaces ownPlaces, CancellationToken ct)
    {
        var found = (await db.Set<DivisionBorder>().OrderBy(border => border.Code).ToListAsync(ct)).FindAll(border =>
            request.Divisions.Contains(border.Code) && DivisionPaths.Contains(db.Caller.DivisionCode, border.Code)
        );
        if (found.Count == 0)
            return Refusal.NotFound;
        db.RemoveRange(found);
        await db.Commit(
            new AuditRecord("border.remove", "division", found[0].Code, $"删除{DescribeDivisions(found.ConvertAll(border => border.Code), divisions)}的边界"),
            ct
        );
        await ownPlaces.NotifyChanged();
        return null;
    }

    private static Refusal Refuse(string words) => Refusal.OfField("border-unfit", "pieces", words);

    private static string DescribeDivisions(List<string> codes, IDivisions divisions) =>
        divisions.NameOf(codes[0]) + (codes.Count > 1 ? $"等{codes.Count}个区域" : "");
}
