using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Collection;

/// <summary>Files that come with an action after the decision: proof of hardship, a ruling, a judgment.</summary>
internal static class HandedIn
{
    /// <summary>Enters the files' digests in the evidence log with the action.</summary>
    public static async Task Attach(this CaseWork work, FileStore files, IReadOnlyList<string> ids)
    {
        foreach (var file in await files.Find(ids, work.Cancellation))
            work.Audit.AttachFile(file.Id, file.Sha256, file.Size);
    }
}
