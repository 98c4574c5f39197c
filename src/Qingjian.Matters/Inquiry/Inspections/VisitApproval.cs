using Qingjian.Platform.OfficialSeals;

namespace Qingjian.Matters.Inquiry.Inspections;

/// <summary>The signatures on the approval form of a visit. The program knows them only where the agency has an official seal.</summary>
internal static class VisitApproval
{
    private static readonly Rule<Func<bool, Task<string>>>[] Rules =
    [
        new("visit-unapproved", WhoActs, "负责人没有拒绝批准检查", "", async missing => Typed.Optional(await missing(false))),
        new("visit-unapproved", AddedLater, "检查审批表已经签名", "", async missing => Typed.Optional(await missing(true))),
    ];

    /// <summary>Who has declined to sign the task's latest form, or is awaited; null when nobody is.</summary>
    public static async Task<Refusal?> Unsigned(MattersDb db, string taskId, CancellationToken stop)
    {
        var forms = db.Set<Paper>().AsNoTracking().Where(paper => paper.OwnerId == taskId && paper.Code == "DOC02");
        var latest = await forms.OrderByDescending(paper => paper.IssuedAt).Take(1).ToListAsync(stop);
        return await db.Check(Rules, awaited => db.MissingSignatures(latest, stop, awaited));
    }
}
