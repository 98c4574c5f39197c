using Qingjian.Evidence.Entries;
using Qingjian.Platform.Core.Audit;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Schedule;

namespace Qingjian.Platform.Files.EvidenceLog;

/// <summary>Copies the audit log into the evidence log: every minute, up to 1,000 records as one entry that holds the Merkle root of their hashes. This is
/// nobody's action, so it leaves no audit record of its own.</summary>
[Job("审计记录存证")]
internal sealed class AuditBatches(PlatformDb db, TimeProvider clock) : IRecurringJob
{
    private const int BatchSize = 1000;

    // PostgreSQL may commit a lower position after a higher one. A record is late by far fewer positions than this.
    private const long MaxLateness = 10_000;

    public async Task Run(CancellationToken ct)
    {
        while (await EnterNextBatch(ct) == BatchSize) { }
    }

    /// <summary>Enters the next batch; returns how many records it holds.</summary>
    public async Task<int> EnterNextBatch(CancellationToken ct)
    {
        var minPosition =
            await db.Database.SqlQuery<long>($"SELECT COALESCE(MAX(row_position), 0) AS \"Value\" FROM platform_audit_batch").SingleAsync(ct) - MaxLateness;
        var batched = db.Database.SqlQuery<long>($"SELECT row_position AS \"Value\" FROM platform_audit_batch WHERE row_position > {minPosition}");
        var rows = await db
            .Audit.AsNoTracking()
            .Where(r => r.Position > minPosition && !batched.Contains(r.Position))
            .OrderBy(r => r.Position)
            .Take(BatchSize)
            .ToListAsync(ct);
        if (rows.Count == 0)
            return 0;

        var batch = NewId.Make();
        var digests = rows.ConvertAll(DigestOf);
        var root = BatchRoot.Of(digests);
        var now = clock.GetUtcNow().ToUnixTimeMilliseconds();
        var valuesSql = string.Join(
            ',',
            rows.Select((row, place) => string.Create(CultureInfo.InvariantCulture, $"({row.Position},'{batch}',{place},'{digests[place]}')"))
        );
        var insert = "INSERT INTO platform_audit_batch (row_position, batch, place, sha256) VALUES " + valuesSql; // numbers, digests and an id of our own
        await using var transaction = await db.Database.BeginTransactionAsync(ct);
        await db.Database.ExecuteSqlAsync(
            $"INSERT INTO platform_evidence (id, type, object_type, object_id, actor, at, sha256, size, salt, division) VALUES ({NewId.Make()}, {EntryTypes.AuditBatch}, 'audit', {batch}, 'system', {now}, {root}, {rows.Count}, '', '')",
            ct
        );
        await db.Database.ExecuteSqlRawAsync(insert, ct);
        await transaction.CommitAsync(ct);
        return rows.Count;
    }

    /// <summary>A leaf of a batch: the SHA-256 of the record in canonical JSON.</summary>
    public static string DigestOf(AuditRow row) =>
        Convert.ToHexStringLower(SHA256.HashData(CanonicalJson.Of(JsonSerializer.SerializeToUtf8Bytes(row, StoredJson.Options))));
}
