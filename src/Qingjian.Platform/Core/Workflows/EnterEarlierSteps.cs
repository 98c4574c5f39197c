using Qingjian.Evidence.Entries;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Workflows;

/// <summary>Links each history entry to its entry in the evidence log. One that never had an entry gets one now, which says that it came late.</summary>
internal sealed class EnterEarlierSteps(PlatformDb db) : IDataMigration
{
    private const int AtOnce = 500;

    // Older builds entered a case's step without its id; line and entry were written within one commit.
    private static readonly TimeSpan SameCommit = TimeSpan.FromSeconds(2);

    public async Task<bool> Run(CancellationToken ct)
    {
        while (await EnterSomeSteps(ct)) { }
        return true;
    }

    private async Task<bool> EnterSomeSteps(CancellationToken ct)
    {
        var steps = await db.Set<Step>().Where(step => step.EntryId == null).OrderBy(step => step.Position).Take(AtOnce).ToListAsync(ct);
        if (steps.Count == 0)
            return false;
        var ids = steps.Select(step => step.ObjectId).Distinct().ToList();
        var entries = (await db.Evidence.AsNoTracking().Where(row => ids.Contains(row.ObjectId)).OrderBy(row => row.Position).ToListAsync(ct)).ToLookup(row =>
            row.ObjectId
        );
        var late = 0;
        foreach (var step in steps)
        {
            var about = entries[step.ObjectId].Where(row => row.Type == EntryTypes.CaseStep).ToList();
            var own = about.Find(row => row.Content?.Contains(step.Id, StringComparison.Ordinal) == true)
                ?? about.Find(row =>
                    (row.Actor == step.PersonId || step.PersonId.Length == 0)
                    && (row.At - step.At).Duration() < SameCommit
                    && row.Content?.Contains("\"kind\"", StringComparison.Ordinal) != true
                );
            if (own is null)
            {
                own = EntryOf(step, entries[step.ObjectId].FirstOrDefault(), db.Now);
                db.Add(own);
                late++;
            }
            step.EntryId = own.Id;
        }
        await db.Commit(
            new AuditRecord(
                "evidence.catch-up",
                "log",
                "steps",
                late == 0 ? $"核对{steps.Count}条办理步骤的存证" : $"核对{steps.Count}条办理步骤的存证，补录{late}条"
            ),
            ct
        );
        db.ChangeTracker.Clear();
        return true;
    }

    private static EvidenceRow EntryOf(Step step, EvidenceRow? beside, DateTimeOffset now)
    {
        var item = WorkflowRecords.EvidenceOf(step, late: true);
        return new EvidenceRow
        {
            Id = NewId.Make(),
            Type = item.Type,
            ObjectType = step.ObjectType,
            ObjectId = step.ObjectId,
            Actor = Caller.System.PersonId,
            At = now,
            Sha256 = item.Sha256,
            Size = item.Size,
            Salt = item.Salt,
            Content = item.Content,
            Division = beside?.Division ?? "",
            EnterpriseId = beside?.EnterpriseId,
        };
    }
}
