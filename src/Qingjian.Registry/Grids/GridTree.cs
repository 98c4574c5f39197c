using Qingjian.Registry.Places;

namespace Qingjian.Registry.Grids;

/// <summary>三级网格: the city's grid over the counties', these over the townships', each with its area and its staff.</summary>
internal static class GridTree
{
    /// <param name="ParentId">The grid that it was put under; where none was named, the smallest of a higher level whose division holds it.</param>
    /// <param name="Level">1 for a city, 2 for a county, 3 for a township or a part of one.</param>
    /// <param name="Rings">Longitude and latitude in degrees, CGCS2000; none while its area is not known.</param>
    /// <param name="Drawn">The border is its own, not that of its division.</param>
    /// <param name="Sources">Sources that lie within the border; null without one.</param>
    internal sealed record Node(
        string Id,
        string? ParentId,
        int Level,
        string Name,
        string Division,
        string DivisionName,
        string Keeper,
        IReadOnlyList<string> Workers,
        IReadOnlyList<double[][]> Rings,
        bool Drawn,
        int? Sources
    );

    internal sealed record Removal([FormField("理由", MaxLength = 500)] string Reason, long Version) : IRequest;

    public static void Map(RouteGroupBuilder grids)
    {
        grids.MapGet("/tree", Read).Requires(Permission.ReadOwnReports).WithSummary("三级网格及其范围和人员");
        grids.MapPost("/{id}/remove", Remove).Requires(Permission.EditSources).WithSummary("删除划错的网格");
    }

    private static async Task<Ok<List<Node>>> Read(RegistryDb db, Borders borders, Divisions divisions, CancellationToken ct)
    {
        var grids = await db.Grids.AsNoTracking().OrderBy(g => g.Division).ThenBy(g => g.Name).ToListAsync(ct);
        var drawnBorders = await db.GridBorders.AsNoTracking().Where(b => db.Grids.Any(g => g.Id == b.Id)).ToDictionaryAsync(b => b.Id, b => b.Rings, ct);
        var places = await db
            .Enterprises.Where(e => e.MergedInto == null && e.Longitude != null && e.Latitude != null)
            .Select(e => new Coordinates(e.Longitude!.Value, e.Latitude!.Value))
            .ToListAsync(ct);
        var byDivision = grids.ToLookup(grid => DivisionScope.Prefix(grid.Division));
        return TypedResults.Ok(grids.ConvertAll(ToNode));

        Node ToNode(Grid grid)
        {
            var prefix = DivisionScope.Prefix(grid.Division);
            // If a division has several grids, they divide it among them, so none of them takes the division's border.
            var rings = drawnBorders.GetValueOrDefault(grid.Id) ?? (byDivision[prefix].Count() == 1 ? borders.RingsOf(grid.Division) : []);
            var ancestors = Enumerable.Range(0, prefix.Length).Reverse().SelectMany(length => byDivision[prefix[..length]]).ToList();
            return new(
                grid.Id,
                (ancestors.Find(each => each.Id == grid.ParentId) ?? ancestors.FirstOrDefault())?.Id,
                Math.Clamp((prefix.Length / 2) - 1, 1, 3),
                grid.Name,
                grid.Division,
                divisions.NameOf(grid.Division),
                grid.Keeper,
                grid.Workers.Split(['、', '，', ','], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries),
                rings,
                drawnBorders.ContainsKey(grid.Id),
                rings.Count == 0 ? null : places.Count(new Area(rings).Contains)
            );
        }
    }

    [Signals("grids")]
    private static async Task<Refusal?> Remove(
        [ById<RegistryDb>(ChecksVersion = true)] Grid grid,
        [Validated] Removal request,
        RegistryDb db,
        CancellationToken ct
    )
    {
        if (await db.Grids.AnyAsync(g => g.ParentId == grid.Id, ct))
            return Refusal.Of("grid-parts", "该网格还有下级网格，请先修改其上级网格。");
        if (await db.Patrols.AnyAsync(p => p.GridId == grid.Id, ct))
            return Refusal.Of("grid-walked", "该网格已有巡查记录，不能删除；名称、人员和边界可以修改。");
        db.RemoveRange(await db.GridBorders.Where(b => b.Id == grid.Id).ToListAsync(ct));
        db.Remove(grid);
        await db.Commit(new AuditRecord("grid.remove", "grid", grid.Id, $"删除网格{grid.Name}") { Reason = request.Reason.Trim() }, ct);
        return null;
    }
}
