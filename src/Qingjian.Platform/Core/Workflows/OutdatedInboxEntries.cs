using System.Linq.Expressions;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Workflows;

/// <summary>Rewrites the inbox entries that an earlier build computed differently. The entity does not change, so it gets no history entry.</summary>
public static class OutdatedInboxEntries
{
    private const int BatchSize = 200;

    /// <summary>Rewrites the items of the entities that <paramref name="isRunning"/> selects, where their steps or days differ.</summary>
    public static async Task Rewrite<T>(ModuleDb db, Expression<Func<T, bool>> isRunning, CancellationToken ct)
        where T : class, IStateful
    {
        ArgumentNullException.ThrowIfNull(db);
        foreach (var ids in (await db.Set<T>().Where(isRunning).Select(entity => entity.Id).ToListAsync(ct)).Chunk(BatchSize))
        {
            var entities = await db.Set<T>().AsNoTracking().Where(entity => ids.Contains(entity.Id)).ToListAsync(ct);
            var rows = await db.Set<TurnRow>().IgnoreQueryFilters().AsNoTracking().Where(row => ids.Contains(row.ObjectId)).ToListAsync(ct);
            var stored = rows.ToLookup(row => row.ObjectId);
            foreach (var entity in entities.Where(each => !ToComparableSet(stored[each.Id]).SetEquals(ToComparableSet(TurnRow.BuildRows(each, db.Now)))))
                await RewriteEntries(db, entity, stored[entity.Id].FirstOrDefault(row => row.Ordinal == 0)?.Since ?? db.Now, ct);
        }
    }

    private static HashSet<(InboxBox, string, long?)> ToComparableSet(IEnumerable<TurnRow> rows) =>
        [.. rows.Select(row => (row.Box, row.Step, row.DueAt?.ToUnixTimeMilliseconds()))];

    private static async Task RewriteEntries<T>(ModuleDb db, T entity, DateTimeOffset lastMoved, CancellationToken ct)
        where T : class, IStateful
    {
        await db.DiscardChanges();
        // The version is written back unchanged, which fails if somebody has acted since it was read.
        db.Attach(entity).Property(each => each.Version).IsModified = true;
        foreach (var row in await WorkflowRecords.BuildTurnRows(db, [entity], lastMoved, ct))
            if (db.Entry(row).State == EntityState.Detached)
                db.Add(row);
        try
        {
            await db.BackfillTurns([], ct);
        }
        catch (DbUpdateConcurrencyException)
        {
            // The concurrent action has written the inbox entries.
        }
        await db.DiscardChanges();
    }
}
