using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Platform.Files;

namespace Qingjian.Platform.Documents.SignedCopies;

/// <summary>Makes one PDF of the pages that the caller has uploaded, for a step that takes one file.</summary>
internal static class JoinScans
{
    private const int MaxFiles = 100;

    internal sealed record Request([FormField("扫描的页面")] IReadOnlyList<string> FileIds, [FormField("名称", MaxLength = 100)] string Name);

    internal sealed record Joined(string FileId);

    public static async Task<Outcome<Joined>> Handle(Request request, PlatformDb db, FileStore files, BoundFile binder, CancellationToken ct)
    {
        if (FormFields.Validate(request) is { } refusal)
            return refusal;
        var ids = request.FileIds.Distinct().ToList();
        if (ids.Count > MaxFiles)
            return Refusal.OfField("too-many-files", "fileIds", $"一次最多合并 {MaxFiles} 页。");
        // The caller can open the result, so it must hold nothing that somebody else uploaded.
        var scans = (await files.Find(ids, ct)).Where(file => db.Caller.Is(file.By)).OrderBy(file => ids.IndexOf(file.Id)).ToList();
        if (scans.Count != ids.Count)
            return Refusal.OfField("no-file", "fileIds", "未找到上传的文件，请重新上传。");
        if (scans.Sum(scan => scan.Size) > FileKinds.MaxBytes)
            return Refusal.OfField("file-too-large", "fileIds", $"各页合计超过 {FileKinds.MaxBytes >> 20} MB，请降低分辨率后重新扫描。");
        if (!(await binder.JoinScans(scans, "fileIds", ct)).Try(out var pdf, out var why))
            return why;
        var saved = await files.Save(new MemoryStream(pdf), $"{request.Name}.pdf", db.Caller.DivisionCode, enterpriseId: null, FileKinds.MaxBytes, ct);
        return saved.Try(out var file, out why) ? new Joined(file.Id) : why;
    }
}
