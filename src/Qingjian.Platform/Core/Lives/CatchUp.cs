using Qingjian.Evidence.Entries;
using Qingjian.Platform.Access;
using Qingjian.Platform.EvidenceLog;
using Qingjian.Platform.Storage;

namespace Qingjian.Platform.Lives;

/// <summary>Turns of one kind of thing, for those stored without.</summary>
internal sealed record TurnsOf(Func<IServiceProvider, CancellationToken, Task> Write);

/// <summary>
/// Brings what older builds stored up to what this one keeps: whose turn it is, and an evidence entry for each step and each vouched row. What never
/// had its entry gets one now that says so. Where nothing is missing it costs one look at an index for each kind.
/// </summary>
internal static class CatchUp
{
    private const int AtOnce = 500,
        HeadlineDays = 90;

    // Older builds entered a case's step without its id; line and entry were written within one commit.
    private static readonly TimeSpan SameCommit = TimeSpan.FromSeconds(2);

    public static async Task Run(IServiceProvider services, CancellationToken stop)
    {
        await using var scope = services.AsHouse();
        foreach (var kind in services.GetServices<TurnsOf>())
            await kind.Write(scope.ServiceProvider, stop);
        var db = scope.ServiceProvider.GetRequiredService<PlatformDb>();
        while (await Steps(db, stop)) { }
        await EarlierRows.Enter(db, services.GetRequiredService<HouseStore>(), VouchedTable.All(scope.ServiceProvider), stop);
    }

    /// <summary>Writes the turns of things that have none, and the headline into turns that were stored without.</summary>
    public static async Task Turns<T>(ModuleDb db, CancellationToken stop)
        where T : class, ILiving
    {
        await Headlines<T>(db, stop);
        while (await SomeThing<T>(db, "NOT EXISTS (SELECT 1 FROM platform_turn turn WHERE turn.object_id = thing.id)", stop))
        {
            var some = await db.Set<T>()
                .AsNoTracking()
                .Where(thing => !db.Set<TurnRow>().Any(row => row.ObjectId == thing.Id))
                .OrderBy(thing => thing.Id)
                .Take(AtOnce)
                .ToListAsync(stop);
            // A row that the context does not show would be lacked for ever.
            if (some.Count == 0)
                return;
            await db.WriteTurns(some, stop);
        }
    }

    // Of what is open or was moved lately; older rows go on leading with their title. Nothing else of a row changes.
    private static async Task Headlines<T>(ModuleDb db, CancellationToken stop)
        where T : class, ILiving
    {
        var since = db.Now.AddDays(-HeadlineDays);
        var lacks = string.Create(
            CultureInfo.InvariantCulture,
            $"thing.id IN (SELECT object_id FROM platform_turn WHERE matter IS NULL AND (box <> 'Done' OR since > {since.ToUnixTimeMilliseconds()}))"
        );
        while (await SomeThing<T>(db, lacks, stop))
        {
            var lacking = db.Set<TurnRow>().Where(row => row.Matter == null && (row.Box != InboxBox.Done || row.Since > since)).Select(row => row.ObjectId);
            var some = await db.Set<T>()
                .AsNoTracking()
                .Where(thing => lacking.Contains(thing.Id))
                .OrderBy(thing => thing.Id)
                .Take(AtOnce)
                .ToDictionaryAsync(thing => thing.Id, thing => thing.Standing(), stop);
            if (some.Count == 0)
                return;
            var ids = some.Keys.ToList();
            foreach (var row in await db.Set<TurnRow>().Where(row => ids.Contains(row.ObjectId)).ToListAsync(stop))
                (row.Matter, row.Tag, row.Alike) = (some[row.ObjectId].Matter ?? "", some[row.ObjectId].Tag, some[row.ObjectId].Alike);
            await db.WriteTurns([], stop);
            db.ChangeTracker.Clear();
        }
    }

    // Asked in plain words: to translate the question for each kind of thing would take seconds.
    private static async Task<bool> SomeThing<T>(ModuleDb db, string condition, CancellationToken stop)
    {
        var table = db.Model.FindEntityType(typeof(T))!.GetTableName();
        await db.Database.OpenConnectionAsync(stop);
        try
        {
            await using var ask = db.Database.GetDbConnection().CreateCommand();
            ask.CommandText = $"SELECT EXISTS (SELECT 1 FROM {table} thing WHERE {condition})";
            return Convert.ToBoolean(await ask.ExecuteScalarAsync(stop), CultureInfo.InvariantCulture);
        }
        finally
        {
            await db.Database.CloseConnectionAsync();
        }
    }

    private static async Task<bool> Steps(PlatformDb db, CancellationToken stop)
    {
        var steps = await db.Set<Step>().Where(step => step.EntryId == null).OrderBy(step => step.Position).Take(AtOnce).ToListAsync(stop);
        if (steps.Count == 0)
            return false;
        var ids = steps.Select(step => step.ObjectId).Distinct().ToList();
        var entries = (await db.Evidence.AsNoTracking().Where(row => ids.Contains(row.ObjectId)).OrderBy(row => row.Position).ToListAsync(stop)).ToLookup(row =>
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
            new Act("evidence.catch-up", "log", "steps", late == 0 ? $"核对{steps.Count}条办理步骤的存证" : $"核对{steps.Count}条办理步骤的存证，补录{late}条"),
            stop
        );
        db.ChangeTracker.Clear();
        return true;
    }

    private static EvidenceRow EntryOf(Step step, EvidenceRow? beside, DateTimeOffset now)
    {
        var item = LifeLines.EvidenceOf(step, late: true);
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
