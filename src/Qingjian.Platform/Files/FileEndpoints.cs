using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;

namespace Qingjian.Platform.Files;

internal static class FileEndpoints
{
    /// <summary>What a page learns of a stored file.</summary>
    [StableSchema("StoredFile")]
    internal sealed record FileView(string Id, string Name, long Size, string Sha256, string Type)
    {
        public static FileView Of(StoredFile file) => new(file.Id, file.Name, file.Size, file.Sha256, file.Type);
    }

    public static void Map(IEndpointRouteBuilder app)
    {
        var files = app.MapGroup("/api/files").WithTags("files");
        // Besides the file, a multipart form contains its boundaries.
        files
            .MapPost("/", Save)
            .Requires(Permission.SignedIn)
            .DisableAntiforgery()
            .WithMetadata(new FileSizeLimit(FileKinds.MaxBytes))
            .WithSummary("上传文件");
        files.MapGet("/{id}", Open).Requires(Permission.SignedIn).WithSummary("下载文件");
        files.MapGet("/{id}/about", About).Requires(Permission.SignedIn).WithSummary("文件的名称、大小和摘要");
    }

    private static async Task<Outcome<FileView>> Save(IFormFile file, FileStore store, CallerContext caller, CancellationToken ct)
    {
        var current = caller.Current;
        if (current.Together.Count > 0)
            return Problems.ChooseEnterprise;
        await using var content = file.OpenReadStream();
        var division = current.DivisionCode;
        var saved = await store.Save(content, file.FileName, division, current.EnterpriseId, FileKinds.MaxBytes, ct);
        return saved.Try(out var storedFile, out var why) ? FileView.Of(storedFile) : why;
    }

    private static async Task<Outcome<FileStreamHttpResult>> Open(string id, FileStore store, FileReaders readers, HttpContext http, CancellationToken ct) =>
        await readers.Find(id, ct) is { } file ? store.Show(file, http) : Refusal.NotFound;

    private static async Task<Outcome<FileView>> About(string id, FileReaders readers, CancellationToken ct) =>
        await readers.Find(id, ct) is { } file ? FileView.Of(file) : Refusal.NotFound;
}
