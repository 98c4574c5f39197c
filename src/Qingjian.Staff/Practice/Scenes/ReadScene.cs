using Qingjian.Staff.Training;

namespace Qingjian.Staff.Practice.Scenes;

/// <summary>The data for the page of a centre's own scene. The centres below it see that page too, so the spots have a separate endpoint.</summary>
internal static class ReadScene
{
    internal sealed record View(string Id, string Title, string Maker, string Brief, int Minutes, IReadOnlyList<string> Pictures, SceneState State);

    internal sealed record Drawn(long Version, IReadOnlyList<string> Pictures, IReadOnlyList<HotSpot> Spots);

    public static View ToView(Scene scene) => new(scene.Id, scene.Title, scene.Maker, scene.Brief, scene.Minutes, scene.Pictures, scene.State);

    public static async Task<Scene?> Find(StaffDb db, string id, CancellationToken ct) =>
        ShippedScenes.Find(id) ?? await db.Set<Scene>().AsNoTracking().FirstOrDefaultAsync(each => each.Id == id, ct);

    /// <summary>Whether the caller can read its solutions.</summary>
    public static bool CanReadSolutions(Scene scene, StaffDb db) => ShippedScenes.Find(scene.Id) is null && Centre.IsRunBy(scene.Division, db.Caller);

    public static async Task<Outcome<Drawn>> ShowSpots(string id, StaffDb db, CancellationToken ct) =>
        await Find(db, id, ct) is { } scene && CanReadSolutions(scene, db) ? new Drawn(scene.Version, scene.Pictures, scene.Spots) : Refusal.NotFound;

    public static async Task<Outcome<FileStreamHttpResult>> ShowPicture(
        string id,
        string picture,
        StaffDb db,
        ScenePictures pictures,
        HttpContext http,
        CancellationToken ct
    ) =>
        await Find(db, id, ct) is { } scene && (scene.State == SceneState.Published || CanReadSolutions(scene, db))
            ? await pictures.Show(scene.Pictures, picture, http, ct)
            : Refusal.NotFound;
}
