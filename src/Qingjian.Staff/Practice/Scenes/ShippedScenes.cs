namespace Qingjian.Staff.Practice.Scenes;

/// <summary>The scenes that come with the program: a drawing and a JSON file each, in <c>Shipped</c>.</summary>
internal static class ShippedScenes
{
    private const string Prefix = "Scenes.";

    private sealed record SceneFile(string Title, string Brief, int Minutes, List<HotSpot> Spots);

    public static IReadOnlyList<Scene> All { get; } =
    [
        .. typeof(ShippedScenes)
            .Assembly.GetManifestResourceNames()
            .Where(name => name.StartsWith(Prefix, StringComparison.Ordinal) && name.EndsWith(".json", StringComparison.Ordinal))
            .Order(StringComparer.Ordinal)
            .Select(name => Read(Path.GetFileNameWithoutExtension(name[Prefix.Length..]))),
    ];

    public static Scene? Find(string id) => All.FirstOrDefault(scene => scene.Id == id);

    /// <summary>Opens a shipped file; null when there is none of that name.</summary>
    public static Stream? Open(string name) => typeof(ShippedScenes).Assembly.GetManifestResourceStream(Prefix + name);

    private static Scene Read(string id)
    {
        using var text = Open($"{id}.json")!;
        var sceneFile = JsonSerializer.Deserialize<SceneFile>(text, StoredJson.Options)!;
        return new()
        {
            Id = id,
            Division = "",
            Guests = "",
            Maker = "清鉴项目自编",
            Title = sceneFile.Title,
            Brief = sceneFile.Brief,
            Minutes = sceneFile.Minutes,
            Pictures = [$"{id}.svg"],
            Spots = sceneFile.Spots,
            State = SceneState.Published,
        };
    }
}
