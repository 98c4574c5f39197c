using Qingjian.Platform.OfficialSeals;

namespace Qingjian.Matters.Inquiry.Inspections;

/// <summary>The signatures on the approval form of a visit. The program knows them only where the agency has an official seal.</summary>
internal static class VisitApproval
{
    /// <summary>Who has not signed the task's latest form, or has declined to; empty when nobody is awaited.</summary>
    public static async Task<string> Unsigned(MattersDb db, string taskId, CancellationToken stop)
    {
        var forms = db.Set<Paper>().AsNoTracking().Where(paper => paper.OwnerId == taskId && paper.Code == "DOC02");
        return await db.MissingSignatures(await forms.OrderByDescending(paper => paper.IssuedAt).Take(1).ToListAsync(stop), stop);
    }
}
