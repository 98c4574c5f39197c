using Qingjian.Matters.Inquiry.Clues;

namespace Qingjian.Matters.Complaints;

/// <summary>Notes among an informant's sealed words that he has asked for secrecy or a reward. His complaint is then never sent to a language model.</summary>
internal static class NoteSecrecy
{
    public static void Map(RouteGroupBuilder complaints) =>
        complaints.MapPost("/{id}/secrecy", Handle).Requires(Permission.RegisterComplaints).WithSummary("记下举报人要求保密或者奖励");

    /// <summary>Records the request, which is saved with the next commit.</summary>
    public static void RecordRequest(MattersDb db, string id) => db.StoreSealed(id, "举报人的要求", "要求保密或奖励");

    private static async Task<Refusal?> Handle(string id, MattersDb db, CancellationToken ct)
    {
        if (await db.Set<Complaint>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == id, ct) is not { } one)
            return Refusal.NotFound;
        RecordRequest(db, id);
        await db.Commit(new AuditRecord("complaint.secrecy", "complaint", id, $"{one.Number} 记下举报人的要求"), ct);
        return null;
    }
}
