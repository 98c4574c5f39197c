using Qingjian.Staff.Library;

namespace Qingjian.Staff.Practice.Scenes;

/// <summary>A photo enters a scene as an upright copy that every browser shows, without the place and device that the camera wrote into it.</summary>
internal sealed class ScenePictures(GuideFiles guideFiles, FileStore store, MarkedCopies copies)
{
    private const int MaxPictures = 8;

    public async Task<Refusal?> Add(Scene scene, IReadOnlyList<string>? fileIds, CancellationToken ct)
    {
        if (!(await guideFiles.ResolveFiles(fileIds, [], "fileIds", ct)).Try(out var uploads, out var why))
            return why;
        if (scene.Pictures.Count + uploads.Count > MaxPictures)
            return Refusal.OfField("scene-pictures", "fileIds", $"一个场景最多{MaxPictures}张照片，请移除部分照片。");
        var originals = await store.Find(uploads.ConvertAll(file => file.Id), ct);
        foreach (var file in uploads)
        {
            var original = originals.Single(each => each.Id == file.Id);
            if (!(await copies.SaveMarkedCopy(original, [], original.Division, ct)).Try(out var copy, out why))
                return Refusal.OfField("scene-photo", "fileIds", $"{file.Name}：{why.Message}");
            scene.Pictures = [.. scene.Pictures, copy.Id];
        }
        return null;
    }

    /// <param name="pictures">The pictures of a scene or run that the caller may see; null where there is no such scene or run.</param>
    public async Task<Outcome<FileStreamHttpResult>> Show(List<string>? pictures, string picture, HttpContext http, CancellationToken ct) =>
        pictures?.Contains(picture) != true ? Refusal.NotFound
        : ShippedScenes.Open(picture) is { } drawing ? TypedResults.File(drawing, "image/svg+xml")
        : await store.ShowNamed(picture, http, ct);
}
