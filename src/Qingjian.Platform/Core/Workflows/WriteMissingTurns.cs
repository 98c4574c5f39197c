using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Workflows;

/// <summary>Writes the inbox entries for entities of one type that were stored without any.</summary>
internal sealed record InboxEntriesOf(Func<IServiceProvider, CancellationToken, Task> Write);

/// <summary>Writes the inbox items that are missing. Where none is, it costs one look at an index for each kind of entity.</summary>
internal sealed class WriteMissingTurns(IEnumerable<InboxEntriesOf> kinds, IServiceProvider scope) : IDataMigration
{
    private const int AtOnce = 500,
        HeadlineDays = 90;

    public async Task<bool> Run(CancellationToken ct)
    {
        foreach (var kind in kinds)
            await kind.Write(scope, ct);
        return true;
    }

    /// <summary>Writes the inbox entries of entities that have none, and adds the headline to inbox entries that were stored without it.</summary>
    public static async Task Turns<T>(ModuleDb db, CancellationToken ct)
        where T : class, IStateful
    {
        await Headlines<T>(db, ct);
        while (await SomeEntity<T>(db, "NOT EXISTS (SELECT 1 FROM platform_turn turn WHERE turn.object_id = thing.id)", ct))
        {
            var some = await db.Set<T>()
                .AsNoTracking()
                .Where(entity => !db.Set<TurnRow>().Any(row => row.ObjectId == entity.Id))
                .OrderBy(entity => entity.Id)
                .Take(AtOnce)
                .ToListAsync(ct);
            // A row that the context does not show would be lacked for ever.
            if (some.Count == 0)
                return;
            await db.BackfillTurns(some, ct);
        }
    }

    // Of what is open or was moved lately; older rows go on leading with their title. Nothing else of a row changes.
    private static async Task Headlines<T>(ModuleDb db, CancellationToken ct)
        where T : class, IStateful
    {
        var since = db.Now.AddDays(-HeadlineDays);
        var lacks = string.Create(
            CultureInfo.InvariantCulture,
            $"thing.id IN (SELECT object_id FROM platform_turn WHERE matter IS NULL AND (box <> 'Done' OR since > {since.ToUnixTimeMilliseconds()}))"
        );
        while (await SomeEntity<T>(db, lacks, ct))
        {
            var lacking = db.Set<TurnRow>().Where(row => row.Matter == null && (row.Box != InboxBox.Done || row.Since > since)).Select(row => row.ObjectId);
            var some = await db.Set<T>()
                .AsNoTracking()
                .Where(entity => lacking.Contains(entity.Id))
                .OrderBy(entity => entity.Id)
                .Take(AtOnce)
                .ToDictionaryAsync(entity => entity.Id, entity => entity.DescribeForInbox(), ct);
            if (some.Count == 0)
                return;
            var ids = some.Keys.ToList();
            foreach (var row in await db.Set<TurnRow>().Where(row => ids.Contains(row.ObjectId)).ToListAsync(ct))
                (row.Matter, row.Tag, row.Alike) = (some[row.ObjectId].Matter ?? "", some[row.ObjectId].Tag, some[row.ObjectId].Alike);
            await db.BackfillTurns([], ct);
            db.ChangeTracker.Clear();
        }
    }

    // Plain SQL: translating the query for each entity type would take seconds.
    private static async Task<bool> SomeEntity<T>(ModuleDb db, string condition, CancellationToken ct)
    {
        var table = db.Model.FindEntityType(typeof(T))!.GetTableName();
        await db.Database.OpenConnectionAsync(ct);
        try
        {
            await using var ask = db.Database.GetDbConnection().CreateCommand();
            ask.CommandText = $"SELECT EXISTS (SELECT 1 FROM {table} thing WHERE {condition})";
            return Convert.ToBoolean(await ask.ExecuteScalarAsync(ct), CultureInfo.InvariantCulture);
        }
        finally
        {
            await db.Database.CloseConnectionAsync();
        }
    }
}
