using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Operations.Schedule;

/// <summary>The ids that wait for one <see cref="QueuedJob"/>. Writers only append, so they never wait for each other. The job deletes exactly the rows that
/// it has read, so a change that commits late, or during the work, stays for the next run. These are no business data and leave no audit record.</summary>
internal sealed class JobQueue(string name, ModuleDb db)
{
    internal sealed record Item(long Position, string SubjectId, long DueAt)
    {
        public bool HasFailed() => DueAt < -1;
    }

    public async Task<bool> HasBegun(string pass, CancellationToken ct) =>
        (await db.Database.SqlQuery<string>($"""SELECT pass AS "Value" FROM platform_job_pass WHERE queue = {name}""").ToListAsync(ct)).Contains(pass);

    /// <summary>Queues a pass over everything, behind all changes, replacing the remainder of the previous pass.</summary>
    public async Task Begin(string pass, IEnumerable<string> ids, CancellationToken ct)
    {
        string[] lastFirst = [.. ids.Reverse()];
        await using var transaction = await db.Database.BeginTransactionAsync(ct);
        await db.Database.ExecuteSqlAsync($"DELETE FROM platform_job_item WHERE queue = {name} AND due_at = -1", ct);
        if (db.Database.IsSqlite())
            await db.Database.ExecuteSqlAsync(
                $"INSERT INTO platform_job_item (queue, subject_id, due_at) SELECT {name}, value, -1 FROM json_each({JsonSerializer.Serialize(lastFirst)})",
                ct
            );
        else
            await db.Database.ExecuteSqlAsync($"INSERT INTO platform_job_item (queue, subject_id, due_at) SELECT {name}, unnest({lastFirst}), -1", ct);
        await db.Database.ExecuteSqlAsync(
            $"INSERT INTO platform_job_pass (queue, pass) VALUES ({name}, {pass}) ON CONFLICT (queue) DO UPDATE SET pass = excluded.pass",
            ct
        );
        await transaction.CommitAsync(ct);
    }

    public Task Add(string id, DateTimeOffset at, CancellationToken ct) =>
        db.Database.ExecuteSqlAsync(
            $"""
            INSERT INTO platform_job_item (queue, subject_id, due_at) SELECT {name}, {id}, {at.ToUnixTimeMilliseconds()}
            WHERE NOT EXISTS (SELECT 1 FROM platform_job_item WHERE queue = {name} AND due_at = {at.ToUnixTimeMilliseconds()} AND subject_id = {id})
            """,
            ct
        );

    /// <summary>The newest first, so that today's work does not wait behind a large import.</summary>
    public Task<List<Item>> ListDue(int max, CancellationToken ct) =>
        db
            .Database.SqlQuery<Item>(
                $"""
                SELECT position AS "Position", subject_id AS "SubjectId", due_at AS "DueAt" FROM platform_job_item
                WHERE queue = {name} AND due_at <= {db.Now.ToUnixTimeMilliseconds()} ORDER BY due_at DESC, position DESC LIMIT {max}
                """
            )
            .ToListAsync(ct);

    /// <summary>Failed items stay due, but behind all others and behind earlier failures: their due time becomes the negated present instant.</summary>
    public Task MarkFailed(IEnumerable<Item> items, CancellationToken ct)
    {
        var update = $"UPDATE platform_job_item SET due_at = -{db.Now.ToUnixTimeMilliseconds()} WHERE {BuildItemFilter(items)}";
        return db.Database.ExecuteSqlRawAsync(update, ct);
    }

    public Task Remove(IEnumerable<Item> items, CancellationToken ct)
    {
        var delete = $"DELETE FROM platform_job_item WHERE {BuildItemFilter(items)}";
        return db.Database.ExecuteSqlRawAsync(delete, ct);
    }

    private static string BuildItemFilter(IEnumerable<Item> items) => $"position IN ({string.Join(',', items.Select(item => item.Position))})";
}
