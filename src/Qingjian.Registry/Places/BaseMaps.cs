using Qingjian.Platform.Core.Settings;

namespace Qingjian.Registry.Places;

/// <summary>底图: passes the tile services in the bureau's settings on to the pages.</summary>
internal static class BaseMaps
{
    /// <param name="Number">The map's index, used in the addresses of its tiles.</param>
    /// <param name="HasNames">A second layer with names lies over the first.</param>
    /// <param name="Edition">Changes with the settings. It is part of a tile's address, so browsers do not show cached tiles of the previous map.</param>
    internal sealed record View(int Number, string Name, string Attribution, string Projection, int FirstLevel, int LastLevel, bool HasNames, long Edition);

    public static void Map(IEndpointRouteBuilder app)
    {
        var maps = app.MapGroup("/api/base-maps").WithTags("places");
        maps.MapGet("/", List).Requires(Permission.SignedIn).WithSummary("可用的底图");
        maps.MapGet("/{number:int}/{part:int}/{level:int}/{row:int}/{column:int}", GetTile)
            .Requires(Permission.SignedIn)
            .Produces(StatusCodes.Status200OK, contentType: "image/png")
            .WithSummary("取一块底图瓦片");
    }

    private static async Task<Ok<List<View>>> List(SettingsStore settingsStore, IOptions<MapOptions> options, CancellationToken ct)
    {
        var edition = (await settingsStore.LoadState(MapOptions.Setting, ct)).Version;
        return TypedResults.Ok(
            options
                .Value.Base.Select(
                    (map, number) => new View(number, map.Name, map.Attribution, map.Projection, map.FirstLevel, map.LastLevel, map.Names.Length > 0, edition)
                )
                .ToList()
        );
    }

    /// <param name="number">Which map.</param>
    /// <param name="part">0 for the ground, 1 for the names over it.</param>
    /// <param name="level">TileMatrix, counted from the whole world.</param>
    /// <param name="row">TileRow.</param>
    /// <param name="column">TileCol.</param>
    /// <param name="options">The settings.</param>
    /// <param name="tiles">Fetches the tile.</param>
    /// <param name="http">Receives the header that lets the browser cache the tile for a day.</param>
    /// <param name="ct">Cancels.</param>
    [NoReadLimit]
    private static async Task<Outcome<FileContentHttpResult>> GetTile(
        int number,
        int part,
        int level,
        int row,
        int column,
        IOptions<MapOptions> options,
        FetchTiles tiles,
        HttpContext http,
        CancellationToken ct
    )
    {
        var map = options.Value.Base.ElementAtOrDefault(number);
        var address = part == 0 ? map?.Address : map?.Names;
        if (map is null || string.IsNullOrEmpty(address) || level < map.FirstLevel || level > map.LastLevel || row < 0 || column < 0)
            return Refusal.NotFound;
        var tile = await tiles.GetTile(map, address, level, column, row, ct);
        if (tile.Picture is null)
            return tile.Failed ? Refusal.Of("base-map-silent", $"{map.Name}：{tile.Why}").WithStatus(502) : Refusal.NotFound;
        http.Response.Headers.CacheControl = "private, max-age=86400";
        return TypedResults.File(tile.Picture, tile.Type);
    }
}
