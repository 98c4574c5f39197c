namespace Qingjian.Staff.Library;

/// <summary>A stored file that whoever sees its entity may open, wherever the file was uploaded.</summary>
internal sealed record GuideFile(string Id, string Name, long Size, string Sha256, string Type);

internal sealed class GuideFiles(FileStore store, CallerContext caller)
{
    private const int MaxFiles = 20;

    /// <summary>Accepts only files that were already attached and the caller's own uploads: passing the id of somebody else's file must not open it to more
    /// readers.</summary>
    public async Task<Outcome<List<GuideFile>>> ResolveFiles(IReadOnlyList<string>? ids, IReadOnlyList<GuideFile> attached, string field, CancellationToken ct)
    {
        List<string> requestedIds = [.. (ids ?? []).Distinct()];
        if (requestedIds.Count > MaxFiles)
            return Refusal.OfField("guide-files-many", field, $"每处最多上传{MaxFiles}个文件，请移除部分文件。");
        var ownUploads = (await store.Find(requestedIds, ct)).Where(file => file.By == caller.Current.PersonId);
        List<GuideFile> allowedFiles = [.. attached, .. ownUploads.Select(file => new GuideFile(file.Id, file.Name, file.Size, file.Sha256, file.Type))];
        List<GuideFile> resolvedFiles = [.. requestedIds.Select(id => allowedFiles.Find(file => file.Id == id)).OfType<GuideFile>()];
        if (resolvedFiles.Count < requestedIds.Count)
            return Refusal.OfField("guide-file-unknown", field, "部分文件未找到，或不是您上传的，请重新上传。");
        return resolvedFiles;
    }

    /// <param name="files">The files of an entity that the caller may see; null where there is no such entity.</param>
    public async Task<Outcome<FileStreamHttpResult>> Show(IEnumerable<GuideFile>? files, string id, HttpContext http, CancellationToken ct) =>
        files?.Any(file => file.Id == id) == true ? await store.ShowNamed(id, http, ct) : Refusal.NotFound;
}
