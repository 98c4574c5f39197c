using Qingjian.Platform.Core.Settings;
using Qingjian.Platform.Operations.SettingsPage;

namespace Qingjian.Registry.Places;

internal enum BaseMapKind
{
    [Label("不使用底图")]
    None,

    [Label("天地图")]
    Tianditu,

    [Label("本单位的地图服务")]
    Own,
}

/// <summary>底图 on the page 系统设置. A key is never shown again, and is never sent to another address than the one it was entered for.</summary>
internal static class MapSettings
{
    private const int MaxTextLength = 1000;

    /// <param name="Maps">Names of the maps in force.</param>
    /// <param name="Service">Null unless the kind is own and the page may change it.</param>
    /// <param name="Faults">The name and the reason for each map whose last tile request failed.</param>
    internal sealed record View(
        SettingState State,
        BaseMapKind Kind,
        IReadOnlyList<string> Maps,
        bool HasKey,
        string Attribution,
        OwnService? Service,
        IReadOnlyList<string> Faults
    );

    /// <param name="Address">The address template of a tile, with {z}, {x}, {y} and perhaps {key}.</param>
    /// <param name="Names">The address template for a layer of place names; empty for none.</param>
    internal sealed record OwnService(string Name, string Address, string Names, string Projection, int FirstLevel, int LastLevel, int LevelShift);

    /// <param name="Key">Empty keeps the stored key, provided the address is unchanged.</param>
    /// <param name="Untried">Saves the settings even if the service returns no tile now.</param>
    internal sealed record Choice(
        long Version,
        BaseMapKind Kind,
        string? Key = null,
        string? Attribution = null,
        OwnService? Service = null,
        bool Untried = false
    );

    /// <param name="Picture">One tile, as a data URL.</param>
    internal sealed record Tried(string Picture);

    public static void Map(IEndpointRouteBuilder app)
    {
        var settings = app.SettingRoutes();
        settings.MapGet("/map", Show).Requires(Permission.ManageSettings).WithSummary("查看底图设置");
        settings.MapPut("/map", SaveSettings).Requires(Permission.ManageSettings).WithSummary("设置底图");
        settings.MapPost("/map/try", TryMap).Requires(Permission.ManageSettings).WithSummary("试取一张底图");
    }

    private static async Task<Ok<View>> Show(SettingsStore settingsStore, IOptions<MapOptions> options, FetchTiles tiles, CancellationToken ct)
    {
        var state = await settingsStore.LoadState(MapOptions.Setting, ct);
        var maps = options.Value.Base;
        if (maps is not [var map, ..])
            return TypedResults.Ok(new View(state, BaseMapKind.None, [], HasKey: false, "", Service: null, []));
        var kind = map.Guarded || state.FixedBy is not null ? BaseMapKind.Own : BaseMapKind.Tianditu;
        var service = map.Guarded ? new OwnService(map.Name, map.Address, map.Names, map.Projection, map.FirstLevel, map.LastLevel, map.LevelShift) : null;
        var faults = maps.Select(each => tiles.FindLastFault(each) is { } why ? $"{each.Name}：{why}" : null).OfType<string>().ToList();
        return TypedResults.Ok(new View(state, kind, maps.ConvertAll(each => each.Name), map.Key.Length > 0, map.Attribution, service, faults));
    }

    private static async Task<Outcome<Tried>> TryMap(
        Choice choice,
        SettingsStore settingsStore,
        IOptions<MapOptions> options,
        FetchTiles tiles,
        Platform.Core.Audit.AuditTrail auditTrail,
        CancellationToken ct
    )
    {
        if (await settingsStore.CheckChangeable(MapOptions.Setting, choice.Version, ct) is { } refusal)
            return refusal;
        if (!BuildMaps(choice, options.Value).Try(out var maps, out var why))
            return why;
        if (maps.Count == 0)
            return Refusal.OfField("base-map-none", "kind", "请先选择一种底图。");
        await auditTrail.Record(new Platform.Core.Storage.AuditRecord("setting.try", "setting", MapOptions.Setting.Id, $"试取底图：{DescribeMaps(maps)}"), ct);
        return await FetchSampleTile(maps[0], tiles, ct);
    }

    private static async Task<Refusal?> SaveSettings(
        Choice choice,
        SettingsStore settingsStore,
        IOptions<MapOptions> options,
        FetchTiles tiles,
        CancellationToken ct
    )
    {
        if (await settingsStore.CheckChangeable(MapOptions.Setting, choice.Version, ct) is { } refusal)
            return refusal;
        if (!BuildMaps(choice, options.Value).Try(out var maps, out var why))
            return why;
        if (maps.Count > 0 && !choice.Untried && !(await FetchSampleTile(maps[0], tiles, ct)).Try(out _, out why))
            return why;
        var change = new SettingChange(choice.Version, DescribeMaps(maps));
        // Every property is encrypted, because people paste addresses that contain the key.
        foreach (var (at, map) in maps.Index())
        foreach (var property in typeof(BaseMapOptions).GetProperties())
            change.Secrets[$"Map:Base:{at}:{property.Name}"] = FormattableString.Invariant($"{property.GetValue(map)}");
        return await settingsStore.Save(MapOptions.Setting, change, ct);
    }

    private static string DescribeMaps(List<BaseMapOptions> maps) => maps is [var map, ..] ? $"{map.Name}（{new Uri(map.Address).Authority}）" : "不使用底图";

    private static Outcome<List<BaseMapOptions>> BuildMaps(Choice choice, MapOptions current)
    {
        if (choice.Kind == BaseMapKind.None)
            return new List<BaseMapOptions>();
        var (key, attribution) = (UserInput.Text(choice.Key), UserInput.Line(choice.Attribution));
        if (attribution.Length > 100)
            return Refusal.OfField("base-map-attribution", "attribution", "署名和审图号最多 100 个字。");
        List<BaseMapOptions> maps =
            choice.Kind == BaseMapKind.Tianditu
                ? [BuildTiandituMap(current, "天地图", "vec", "cva"), BuildTiandituMap(current, "天地图影像", "img", "cia")]
                : [BuildOwnMap(choice.Service)];
        if (key.Length == 0 && current.Base is [var old, ..] && (old.Address, old.Names) == (maps[0].Address, maps[0].Names))
            key = old.Key;
        foreach (var map in maps)
            (map.Key, map.Attribution) = (key, attribution.Length > 0 ? attribution : maps[0].Name);
        if (choice.Kind == BaseMapKind.Own)
            return ValidateMap(maps[0]) is { } fault ? fault : maps;
        return key.Length == 32 && key.All(char.IsAsciiLetterOrDigit)
            ? maps
            : Refusal.OfField("base-map-key", "key", "天地图的密钥是 32 位字母和数字。请在天地图控制台复制“服务端”应用的密钥。");
    }

    private static BaseMapOptions BuildTiandituMap(MapOptions current, string name, string ground, string names)
    {
        return new()
        {
            Name = name,
            Address = BuildLayerUrl(ground),
            Names = BuildLayerUrl(names),
        };

        string BuildLayerUrl(string layer) =>
            $"{current.Tianditu.TrimEnd('/')}/{layer}_w/wmts?SERVICE=WMTS&REQUEST=GetTile&VERSION=1.0.0&LAYER={layer}&STYLE=default&TILEMATRIXSET=w"
            + "&FORMAT=tiles&TILEMATRIX={z}&TILEROW={y}&TILECOL={x}&tk={key}";
    }

    private static BaseMapOptions BuildOwnMap(OwnService? service) =>
        service is null
            ? new()
            : new()
            {
                Name = UserInput.Line(service.Name),
                Address = UserInput.Text(service.Address),
                Names = UserInput.Text(service.Names),
                Projection = service.Projection,
                FirstLevel = service.FirstLevel,
                LastLevel = service.LastLevel,
                LevelShift = service.LevelShift,
                Guarded = true,
            };

    private static Refusal? ValidateMap(BaseMapOptions map)
    {
        const string template = "地址应以 http 开头，并含有 {z}（级别）、{x}（列）和 {y}（行）。请向地图服务的提供方索取。";
        return map switch
        {
            { Name.Length: 0 or > 30 } => Refusal.OfField("base-map-name", "name", "请填写底图的名称，最多 30 个字。"),
            _ when !IsValidAddress(map.Address) => Refusal.OfField("base-map-address", "address", template),
            { Names.Length: > 0 } when !IsValidAddress(map.Names) => Refusal.OfField("base-map-address", "names", template),
            { Key.Length: > MaxTextLength } => Refusal.OfField("base-map-key", "key", "密钥过长，请核对后重新粘贴。"),
            { Key.Length: 0 } when (map.Address + map.Names).Contains("{key}", StringComparison.Ordinal) => Refusal.OfField(
                "base-map-key",
                "key",
                "地址中有 {key}，请填写密钥。修改地址后须重新填写密钥。"
            ),
            { Projection: not (BaseMapOptions.WebMercator or BaseMapOptions.Degrees) } => Refusal.OfField("base-map-projection", "projection", "请选择投影。"),
            _ when map.FirstLevel < 0 || map.LastLevel > 22 || map.FirstLevel > map.LastLevel || map.LevelShift is < -22 or > 22 => Refusal.OfField(
                "base-map-levels",
                "levels",
                "级别应在 0 到 22 之间，并且从小到大。"
            ),
            _ => null,
        };

        static bool IsValidAddress(string address) => address.Length <= MaxTextLength && BaseMapOptions.IsTemplate(address);
    }

    // The tile of the middle of China, at the first level: so coarse that a service of one city has it too.
    private static async Task<Outcome<Tried>> FetchSampleTile(BaseMapOptions map, FetchTiles tiles, CancellationToken ct)
    {
        const double east = (106 + 180) / 360d,
            southInMercator = 0.396,
            southInDegrees = (90 - 35) / 360d;
        var level = map.Guarded ? map.FirstLevel : 3;
        var (column, row) = ((int)(east * (1 << level)), (int)((map.Projection == BaseMapOptions.Degrees ? southInDegrees : southInMercator) * (1 << level)));
        var tile = await tiles.FetchUncached(map, map.Address, level, column, row, ct);
        return tile.Picture is { } picture
            ? new Tried($"data:{tile.Type};base64,{Convert.ToBase64String(picture)}")
            : Refusal.Of("base-map-untried", $"未获取到底图：{tile.Why}");
    }
}
