using Qingjian.Evidence.Entries;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Files.EvidenceLog.Checks;

/// <summary>Enters into the log the rows that earlier builds stored in tamper-evident tables, as they are. The log then says that the table is caught up, so
/// this happens once: a row that is smuggled in later stays a fault, however often the program starts.</summary>
internal sealed class EarlierRows(PlatformDb db, MainDatabase store, IServiceProvider scope) : IDataMigration
{
    private const int BatchSize = 500;
    private const string LogObjectType = "log",
        RowsObjectId = "rows";

    private sealed record Done(IReadOnlyList<string> Tables);

    /// <summary>Names of the tables in which every row has to have its entry.</summary>
    public static async Task<HashSet<string>> ListCaughtUpTables(PlatformDb db, CancellationToken ct)
    {
        var texts = await db.Evidence.Where(row => row.ObjectType == LogObjectType && row.ObjectId == RowsObjectId).Select(row => row.Content).ToListAsync(ct);
        // The records are split as plain text, so that a damaged one stops neither start-up nor the check that reports it.
        return [.. texts.SelectMany(text => text?.Split('"') ?? [])];
    }

    public async Task<bool> Run(CancellationToken ct)
    {
        var caughtUp = await ListCaughtUpTables(db, ct);
        var tables = TamperEvidentTable.ListAll(scope).Where(table => !caughtUp.Contains(table.Name)).ToList();
        if (tables.Count == 0)
            return true;
        foreach (var table in tables)
        await foreach (var rows in table.ReadRows(store, ct).Chunk(BatchSize).WithCancellation(ct))
            await Enter(table, rows, ct);
        var done = new Done(tables.ConvertAll(table => table.Name));
        await db.Commit(new AuditRecord("evidence.catch-up", LogObjectType, RowsObjectId, "证据的数据行自此逐列存证").AddEvidence(EntryTypes.Config, done), ct);
        return true;
    }

    private async Task Enter(TamperEvidentTable table, (string Owner, RowRecord Record)[] rows, CancellationToken ct)
    {
        var owners = rows.Select(row => row.Owner).Distinct().ToList();
        var ownerEntries = await db
            .Evidence.AsNoTracking()
            .Where(entry => (entry.ObjectType == table.OwnerType || entry.ObjectType == RowRecord.ObjectType) && owners.Contains(entry.ObjectId))
            .ToListAsync(ct);
        // An interrupted start may already have entered some rows.
        var enteredRows = ownerEntries.Where(entry => entry.ObjectType == RowRecord.ObjectType).Select(entry => RowRecord.Read(entry.Content)?.Row).ToHashSet();
        var areas = ownerEntries.DistinctBy(entry => entry.ObjectId).ToDictionary(entry => entry.ObjectId, entry => (entry.Division, entry.EnterpriseId));
        var missingRows = rows.Where(row => !enteredRows.Contains(row.Record.Row)).ToList();
        if (missingRows.Count == 0)
            return;
        var audit = new AuditRecord("evidence.catch-up", LogObjectType, RowsObjectId, $"补录{missingRows.Count}条数据行的存证");
        audit.Evidence.AddRange(
            missingRows.Select(row =>
                (row.Record with { Late = true }).ToEvidenceItem(row.Owner) with
                {
                    Area = areas.TryGetValue(row.Owner, out var area) ? area : null,
                }
            )
        );
        await db.Commit(audit, ct);
    }
}
