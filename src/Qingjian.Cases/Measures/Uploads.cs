using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Measures;

/// <summary>Files that come with an action on a sub-procedure.</summary>
internal static class Uploads
{
    /// <summary>Finds the files with these ids and enters them in the evidence log with the action, or returns a refusal. A user of another authority may
    /// attach only their own uploads.</summary>
    public static async Task<Outcome<IReadOnlyList<StoredFile>>> AttachUploads(this FileStore files, IReadOnlyList<string>? ids, CaseWork work)
    {
        var requestedIds = (ids ?? []).Distinct().ToList();
        var found = (await files.Find(requestedIds, work.Cancellation)).Where(file => !work.Caller.IsOutside || work.Caller.Is(file.By)).ToList();
        if (found.Count < requestedIds.Count)
            return Refusal.OfField("no-file", "fileIds", "部分附件未找到，请重新上传。");
        foreach (var file in found)
            work.Audit.AttachFile(file.Id, file.Sha256, file.Size);
        return found;
    }
}
