using Qingjian.Platform.OfficialSeals;

namespace Qingjian.Matters.Inquiry.Inspections;

/// <summary>The signatures on the approval form of a visit. The program knows them only where the agency has an official seal.</summary>
internal static class VisitApproval
{
    /// <summary>They look at who has declined, and at who has declined or is awaited.</summary>
    public static readonly Rule<(string Declined, string Missing)>[] Rules =
    [
        new("visit-unapproved", WhoActs, "负责人没有拒绝批准检查", "", it => Typed.Optional(it.Declined)),
        new("visit-unapproved", AddedLater, "检查审批表已经签名", "", it => Typed.Optional(it.Missing)),
    ];

    /// <summary>Sentences on the signatures that the task's latest form lacks; empty when nobody is awaited.</summary>
    public static async Task<(string Declined, string Missing)> Unsigned(MattersDb db, string taskId, CancellationToken stop)
    {
        var forms = db.Set<Paper>().AsNoTracking().Where(paper => paper.OwnerId == taskId && paper.Code == "DOC02");
        var latest = await forms.OrderByDescending(paper => paper.IssuedAt).Take(1).ToListAsync(stop);
        var missing = await db.MissingSignatures(latest, stop);
        return (missing.Length == 0 ? "" : await db.MissingSignatures(latest, stop, awaited: false), missing);
    }
}
