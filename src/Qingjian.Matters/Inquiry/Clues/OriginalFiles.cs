using Qingjian.Platform.Core.Audit;

namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>Serves an informant's original file, including its position. The download is allowed for a while after the caller has looked at the informant, and
/// is recorded in the audit trail.</summary>
internal sealed class OriginalFiles(MattersDb db, FileStore files, AuditTrail auditTrail)
{
    private static readonly TimeSpan DownloadWindow = TimeSpan.FromHours(1);

    /// <summary>The calling code has already found the complaint or clue and checked that it contains the file.</summary>
    public async Task<Outcome<FileStreamHttpResult>> Download(string type, string id, string number, string fileId, CancellationToken ct)
    {
        var (me, since, revealKind) = (db.Caller.PersonId, db.Now - DownloadWindow, $"{type}.reveal");
        if (await files.FindNamed([fileId], ct) is not [var file])
            return Refusal.NotFound;
        if (!await db.Steps.AnyAsync(step => step.ObjectId == id && step.Kind == revealKind && step.PersonId == me && step.At >= since, ct))
            return Refusal.Of("informant-unasked", "原件带有拍摄位置。请先点击“查看举报人”填写用途，再下载。");
        await auditTrail.Record(new AuditRecord($"{type}.original", type, id, $"{number} 下载{file.Name}的原件"), ct);
        return TypedResults.File(files.Open(file), FileKinds.Unknown, file.Name);
    }
}
