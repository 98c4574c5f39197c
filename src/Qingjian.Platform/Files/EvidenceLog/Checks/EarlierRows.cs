using Qingjian.Evidence.Entries;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Files.EvidenceLog.Checks;

/// <summary>Enters into the log the rows that earlier builds stored in tamper-evident tables, as they are. The log then says that the table is caught up, so
/// this happens once: a row that is smuggled in later stays a fault, however often the program starts.</summary>
internal sealed class EarlierRows(PlatformDb db, MainDatabase store, IServiceProvider scope) : IDataMigration
{
    private const int AtOnce = 500;
    private const string Log = "log",
        Rows = "rows";

    private sealed record Done(IReadOnlyList<string> Tables);

    /// <summary>Names of the tables in which every row has to have its entry.</summary>
    public static async Task<HashSet<string>> CaughtUp(PlatformDb db, CancellationToken ct)
    {
        var texts = await db.Evidence.Where(row => row.ObjectType == Log && row.ObjectId == Rows).Select(row => row.Content).ToListAsync(ct);
        // The records are split as plain text, so that a damaged one stops neither start-up nor the check that reports it.
        return [.. texts.SelectMany(text => text?.Split('"') ?? [])];
    }

    public async Task<bool> Run(CancellationToken ct)
    {
        var caughtUp = await CaughtUp(db, ct);
        var tables = TamperEvidentTable.All(scope).Where(table => !caughtUp.Contains(table.Name)).ToList();
        if (tables.Count == 0)
            return true;
        foreach (var table in tables)
        await foreach (var rows in table.Rows(store, ct).Chunk(AtOnce).WithCancellation(ct))
            await Enter(table, rows, ct);
        var done = new Done(tables.ConvertAll(table => table.Name));
        await db.Commit(new AuditRecord("evidence.catch-up", Log, Rows, "证据的数据行自此逐列存证").AddEvidence(EntryTypes.Config, done), ct);
        return true;
    }

    private async Task Enter(TamperEvidentTable table, (string Owner, RowRecord Record)[] rows, CancellationToken ct)
    {
        var owners = rows.Select(row => row.Owner).Distinct().ToList();
        var beside = await db
            .Evidence.AsNoTracking()
            .Where(entry => (entry.ObjectType == table.OwnerType || entry.ObjectType == RowRecord.ObjectType) && owners.Contains(entry.ObjectId))
            .ToListAsync(ct);
        // An interrupted start may already have entered some rows.
        var entered = beside.Where(entry => entry.ObjectType == RowRecord.ObjectType).Select(entry => RowRecord.Read(entry.Content)?.Row).ToHashSet();
        var areas = beside.DistinctBy(entry => entry.ObjectId).ToDictionary(entry => entry.ObjectId, entry => (entry.Division, entry.EnterpriseId));
        var late = rows.Where(row => !entered.Contains(row.Record.Row)).ToList();
        if (late.Count == 0)
            return;
        var audit = new AuditRecord("evidence.catch-up", Log, Rows, $"补录{late.Count}条数据行的存证");
        audit.Evidence.AddRange(
            late.Select(row => (row.Record with { Late = true }).AsItem(row.Owner) with { Area = areas.TryGetValue(row.Owner, out var area) ? area : null })
        );
        await db.Commit(audit, ct);
    }
}
