namespace Qingjian.Registry.Imports;

/// <summary>What a sheet of people made and changed; the former states are those that the house keeps of such rows.</summary>
internal sealed class ImportTrace
{
    // The time after a part's timestamp within which the import made all its writes.
    private static readonly TimeSpan WriteWindow = TimeSpan.FromMinutes(1);

    public required string Id { get; init; }
    public required string ImportId { get; init; }
    public DateTimeOffset At { get; init; }
    public required IReadOnlyList<TracedRow> Rows { get; init; }

    /// <summary>Reads the pending changes of a part; null when none of them can be taken back.</summary>
    public static ImportTrace? Of(ModuleDb db, string import)
    {
        List<TracedRow> rows =
        [
            .. db
                .ChangeTracker.Entries<IKeepsHistory>()
                .Where(entry => entry.State is EntityState.Added or EntityState.Modified)
                .Select(entry => new TracedRow(StoredNameAttribute.Of(entry.Entity.GetType()), entry.Entity.Id, entry.State == EntityState.Added)),
        ];
        return rows.Count == 0
            ? null
            : new()
            {
                Id = NewId.Make(),
                ImportId = import,
                At = db.Now,
                Rows = rows,
            };
    }

    /// <summary>The state of a row before an import; null if the import did not change the row.</summary>
    public static Task<IKeepsHistory?> FindStateBefore(IKeepsHistory row, DateTimeOffset imported, RegistryDb db, CancellationToken ct) =>
        db.FindStateBefore(row, imported, imported + WriteWindow, ct);

    /// <summary>Whether a row was changed after an import, however soon: the state before the present one is then the import's own, or a later
    /// one.</summary>
    public static async Task<bool> WasChanged(IKeepsHistory row, DateTimeOffset imported, RegistryDb db, CancellationToken ct) =>
        row.Since > imported + WriteWindow || (row.Since > imported && (await db.FindStateBefore(row, row.Since, row.Since, ct))?.Since >= imported);
}

/// <param name="Type">Stored name of its type.</param>
/// <param name="Id">Object id.</param>
/// <param name="New">The import made it.</param>
internal sealed record TracedRow(string Type, string Id, bool New);
