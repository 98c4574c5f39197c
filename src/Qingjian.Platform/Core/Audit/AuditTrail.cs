using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Audit;

/// <summary>Writes records that no business change carries: refusals, sign-ins, views of personal data, exports.</summary>
public sealed class AuditTrail
{
    private readonly PlatformDb db;

    internal AuditTrail(PlatformDb db) => this.db = db;

    /// <summary>Records something seen or done that changes no business row.</summary>
    public Task Record(AuditRecord audit, CancellationToken ct) => db.Commit(audit, ct);

    /// <summary>Records a look at planned visits that are normally withheld from the caller but are shown in this case.</summary>
    public Task RecordVisitsShown(IReadOnlyList<string> taskIds) => VisitLooks.Note(db, db.ComingVisits.Where(visit => taskIds.Contains(visit.ObjectId)));

    /// <summary>Records a refusal. <paramref name="why"/> is the code and message told to the person.</summary>
    public async Task RecordRefusal(AuditRecord audit, string why, CancellationToken ct) => await db.RecordRefusal(audit, why, ct);
}
