using Microsoft.EntityFrameworkCore.ChangeTracking;
using Microsoft.EntityFrameworkCore.Metadata;

namespace Qingjian.Registry.Imports;

/// <summary>What a sheet of people made and changed; the former states are those that the house keeps of such rows. Earlier releases traced the other
/// imports of the registry in this way too. Those traces become a <see cref="ChangeTrace"/> when they are taken back.</summary>
internal sealed class ImportTrace
{
    // Whatever the import wrote, it wrote at the moment of its part.
    private static readonly TimeSpan Writing = TimeSpan.FromMinutes(1);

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
                .ChangeTracker.Entries<IKept>()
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

    /// <summary>How a row stood before an import; null when that did not change it.</summary>
    public static Task<IKept?> Before(IKept row, DateTimeOffset imported, RegistryDb db, CancellationToken stop) =>
        db.Before(row, imported, imported + Writing, stop);

    /// <summary>Whether a row was changed after an import, however soon: the state before the present one is then the import's own, or a later
    /// one.</summary>
    public static async Task<bool> WasChanged(IKept row, DateTimeOffset imported, RegistryDb db, CancellationToken stop) =>
        row.Since > imported + Writing || (row.Since > imported && (await db.Before(row, row.Since, row.Since, stop))?.Since >= imported);

    /// <summary>Replaces the traces that an earlier release kept of an import.</summary>
    public static async Task Convert(RegistryDb db, string import, Func<Act> record, CancellationToken stop)
    {
        await foreach (var (old, changes) in AsChanges(db, import, stop, latestFirst: false))
        {
            db.ChangeTracker.Clear();
            db.Remove(old);
            if (changes.Count > 0)
                db.Add(changes);
            await db.Commit(record(), stop);
        }
    }

    /// <summary>The traces that an earlier release kept of an import, each with what it says in today's form.</summary>
    public static async IAsyncEnumerable<(ImportTrace Old, ChangeTrace Changes)> AsChanges(
        RegistryDb db,
        string import,
        [System.Runtime.CompilerServices.EnumeratorCancellation] CancellationToken stop,
        bool latestFirst = true
    )
    {
        var traces = await db.ImportTraces.AsNoTracking().Where(trace => trace.ImportId == import).ToListAsync(stop);
        foreach (var old in latestFirst ? traces.OrderByDescending(trace => trace.At) : traces.OrderBy(trace => trace.At))
        {
            List<(EntityEntry, TracedChange, FileRowName?)> changes = [];
            List<IKept> hidden = [];
            foreach (var one in old.Rows)
            {
                var type = db.Model.GetEntityTypes().First(each => StoredNameAttribute.Of(each.ClrType) == one.Type);
                var row = await db.FindAsync(type.ClrType, [one.Id], stop) as IKept;
                if (row is null && (row = await FindHidden(type, one.Id, db, stop)) is not null)
                    hidden.Add(row);
                if (row is not null && await old.ChangeOf(row, one.New, db, stop) is { } change)
                    changes.Add((db.Entry(row), change, null));
            }
            var rows = ChangeTrace.Group(changes);
            // They stay in the trace for whoever may see them. Left in the context, the caller's undo would find them.
            foreach (var unseen in hidden)
                db.Entry(unseen).State = EntityState.Detached;
            yield return (
                old,
                new ChangeTrace
                {
                    ImportId = import,
                    At = old.At,
                    Kinds = "listing.import",
                    Count = rows.Count,
                    Rows = rows,
                }
            );
        }
    }

    private static Task<IKept?> FindHidden(IEntityType type, string id, RegistryDb db, CancellationToken stop)
    {
        Func<RegistryDb, string, string, CancellationToken, Task<IKept?>> find = FindAnywhere<IKept>;
        var key = type.FindPrimaryKey()!.Properties[0].Name;
        return (Task<IKept?>)find.Method.GetGenericMethodDefinition().MakeGenericMethod(type.ClrType).Invoke(null, [db, key, id, stop])!;
    }

    private static async Task<IKept?> FindAnywhere<T>(RegistryDb db, string key, string id, CancellationToken stop)
        where T : class, IKept => await db.Set<T>().IgnoreQueryFilters().FirstOrDefaultAsync(row => EF.Property<string>(row, key) == id, stop);

    private async Task<TracedChange?> ChangeOf(IKept row, bool made, RegistryDb db, CancellationToken stop)
    {
        var (entry, way) = (db.Entry(row), made ? TraceWay.Added : TraceWay.Changed);
        // How the import left it is no longer known, so no state will match.
        if (await WasChanged(row, At, db, stop))
            return TracedChange.Of(entry, way, null)! with { Version = null, Digest = "", Written = "" };
        if (made)
            return TracedChange.Of(entry, way, null);
        var before = entry.CurrentValues.Clone();
        before.SetValues(await Before(row, At, db, stop) ?? row);
        return TracedChange.Of(entry, way, before);
    }
}

/// <param name="Type">Stored name of its type.</param>
/// <param name="Id">Object id.</param>
/// <param name="New">The import made it.</param>
internal sealed record TracedRow(string Type, string Id, bool New);
