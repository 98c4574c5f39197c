using System.Linq.Expressions;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Workflows;

/// <summary>Rewrites the inbox entries that an earlier build computed differently. The entity does not change, so it gets no history entry.</summary>
public static class OutdatedInboxEntries
{
    private const int AtOnce = 200;

    /// <summary>Rewrites the items of the entities that <paramref name="runs"/> selects, where their steps or days differ.</summary>
    public static async Task Rewrite<T>(ModuleDb db, Expression<Func<T, bool>> runs, CancellationToken ct)
        where T : class, IStateful
    {
        ArgumentNullException.ThrowIfNull(db);
        foreach (var ids in (await db.Set<T>().Where(runs).Select(entity => entity.Id).ToListAsync(ct)).Chunk(AtOnce))
        {
            var entities = await db.Set<T>().AsNoTracking().Where(entity => ids.Contains(entity.Id)).ToListAsync(ct);
            var rows = await db.Set<TurnRow>().IgnoreQueryFilters().AsNoTracking().Where(row => ids.Contains(row.ObjectId)).ToListAsync(ct);
            var stored = rows.ToLookup(row => row.ObjectId);
            foreach (var entity in entities.Where(each => !Told(stored[each.Id]).SetEquals(Told(TurnRow.Of(each, db.Now)))))
                await Write(db, entity, stored[entity.Id].FirstOrDefault(row => row.Ordinal == 0)?.Since ?? db.Now, ct);
        }
    }

    private static HashSet<(InboxBox, string, long?)> Told(IEnumerable<TurnRow> rows) =>
        [.. rows.Select(row => (row.Box, row.Step, row.DueAt?.ToUnixTimeMilliseconds()))];

    private static async Task Write<T>(ModuleDb db, T entity, DateTimeOffset lastMoved, CancellationToken ct)
        where T : class, IStateful
    {
        await db.DiscardChanges();
        // The version is written back unchanged, which fails if somebody has acted since it was read.
        db.Attach(entity).Property(each => each.Version).IsModified = true;
        foreach (var row in await WorkflowRecords.Turns(db, [entity], lastMoved, ct))
            if (db.Entry(row).State == EntityState.Detached)
                db.Add(row);
        try
        {
            await db.WriteTurns([], ct);
        }
        catch (DbUpdateConcurrencyException)
        {
            // The concurrent action has written the inbox entries.
        }
        await db.DiscardChanges();
    }
}
