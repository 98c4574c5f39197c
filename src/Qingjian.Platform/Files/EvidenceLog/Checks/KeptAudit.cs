using Qingjian.Evidence.Entries;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Files.EvidenceLog.Checks;

/// <summary>The position of an audit record in its batch.</summary>
internal sealed class AuditPlace
{
    public long RowPosition { get; init; }
    public required string Batch { get; init; }
    public int Place { get; init; }

    /// <summary>Hash of the record when the batch was made; null in batches of earlier builds.</summary>
    public string? Sha256 { get; init; }
}

/// <summary>Checks that the audit records of each batch still give the root that was entered.</summary>
internal sealed class KeptAudit(PlatformDb db) : IKeptEvidence
{
    public async Task Check(RowCheck check, CancellationToken ct)
    {
        var batches = await db.Evidence.Where(row => row.Type == EntryTypes.AuditBatch).Select(row => new { row.ObjectId, row.Sha256 }).ToListAsync(ct);
        foreach (var batch in batches)
        {
            var places = await db.Set<AuditPlace>().AsNoTracking().Where(each => each.Batch == batch.ObjectId).OrderBy(each => each.Place).ToListAsync(ct);
            var positions = places.ConvertAll(each => each.RowPosition);
            var currentDigests = new Dictionary<long, string>();
            await check.CheckEachRow(
                "platform_audit",
                db.Audit.Where(row => positions.Contains(row.Position)).OrderBy(row => row.Position),
                row => row.Position,
                (row, _) => Task.FromResult(currentDigests[row.Position] = AuditBatches.DigestOf(row)),
                ct
            );
            var root = BatchRoot.Of(positions.Where(currentDigests.ContainsKey).Select(position => currentDigests[position]));
            if (root == batch.Sha256)
                continue;
            var subject = $"audit/{batch.ObjectId}";
            var changed = places.FindAll(each => !currentDigests.TryGetValue(each.RowPosition, out var found) || found != (each.Sha256 ?? found));
            foreach (var each in changed)
            {
                var found = currentDigests.GetValueOrDefault(each.RowPosition);
                var place = FormattableString.Invariant($"platform_audit/{each.RowPosition}");
                check.Add(new IntegrityFault(place, subject, found is null ? "审计记录被删除" : "审计记录与存证时不同", each.Sha256, found));
            }
            if (changed.Count == 0)
            {
                var place = FormattableString.Invariant($"platform_audit/{positions.FirstOrDefault()}-{positions.LastOrDefault()}");
                check.Add(new IntegrityFault(place, subject, "该批审计记录与存证时不同", batch.Sha256, root));
            }
        }
    }
}
