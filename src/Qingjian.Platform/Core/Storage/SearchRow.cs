using System.Collections.Concurrent;
using System.Reflection;
using Microsoft.EntityFrameworkCore.ChangeTracking;
using Microsoft.EntityFrameworkCore.Metadata;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Platform.Core.Storage;

/// <summary>A row that the search box finds although it has no state machine. Its module declares it with <see cref="SearchedTable"/>.</summary>
public interface ISearched : IDivisionScoped
{
    /// <summary>The row's own id, or that of the entity for which it holds additional numbers.</summary>
    string Id { get; }
}

/// <summary>A table of <see cref="ISearched"/> rows, whose stored rows a start enters into the search index.</summary>
/// <param name="Thing">Their class.</param>
/// <param name="At">The column of the instant at which a row was made.</param>
/// <param name="Db">The context of a request that maps them.</param>
public sealed record SearchedTable(Type Thing, string At, Func<IServiceProvider, ModuleDb> Db);

/// <summary>An entity's row in the shared search index, written with the entity. It holds more words than a list may show, so it only selects the candidates
/// that the lists are then queried for.</summary>
[SearchIndex(nameof(Words))]
internal sealed class SearchRow
{
    // The time that SQLite's trigger takes grows with the square of the length.
    private const int MaxWordsLength = 6_000;
    private static readonly ConcurrentDictionary<IEntityType, IProperty[]> FieldsByType = [];
    private static readonly string[] TurnTextFields = [nameof(TurnRow.Title), nameof(TurnRow.Matter), nameof(TurnRow.FromWhom), nameof(TurnRow.Tag)];

    /// <summary>The order in which entities were created.</summary>
    public long Position { get; init; }

    /// <summary>The name of the entity's class.</summary>
    public required string Thing { get; init; }
    public required string ThingId { get; init; }

    /// <summary>The entity's division; empty if people outside that division may see it.</summary>
    public string Area { get; set; } = "";

    /// <summary>Its numbers and texts in lower case, each ending a line.</summary>
    public string Words { get; set; } = "";

    /// <summary>The fields of its <see cref="SearchIndexAttribute"/>, else all texts that are not encrypted and name no other row.</summary>
    public static IProperty[] FieldsOf(IEntityType type) =>
        FieldsByType.GetOrAdd(type, static type =>
            type.ClrType.GetCustomAttribute<SearchIndexAttribute>() is { } declared
                ? [.. declared.Fields.Select(name => type.FindProperty(name)!)]
                :
                [
                    .. type.GetProperties()
                        .Where(field => field.ClrType == typeof(string) && field.PropertyInfo?.IsDefined(typeof(EncryptedAttribute)) == false)
                        .Where(field => field.Name is not (nameof(IDivisionScoped.Division) or nameof(IShared.Guests)))
                        .Where(field => !field.Name.EndsWith("Id", StringComparison.Ordinal)),
                ]
        );

    public SearchRow WithTexts(Type entity, string division, string guests, IEnumerable<string?> texts)
    {
        // The short texts come first, because they are the entity's numbers and names.
        var lines = texts.Where(text => !string.IsNullOrEmpty(text)).Distinct().OrderBy(text => text!.Length).Select(text => $"{text}\n");
        var words = string.Concat(lines).ToLowerInvariant();
        (Area, Words) = (
            guests.Length > 0 || entity.IsAssignableTo(typeof(IInstallationWide)) ? "" : division,
            words[..Math.Min(words.Length, MaxWordsLength)]
        );
        return this;
    }

    /// <summary>The index rows that a commit adds, changes or removes. Most actions change no indexed word and cost no query.</summary>
    public static async Task<List<SearchRow>> BuildChanges(ModuleDb db, IEnumerable<EntityEntry> changed, IReadOnlyList<TurnRow> entries, CancellationToken ct)
    {
        var titleEntries = entries.Where(inboxEntry => inboxEntry.Ordinal == 0).ToLookup(inboxEntry => inboxEntry.ObjectId);
        var touched = changed.Where(entry => entry.Entity is IStateful or ISearched && AffectsIndex(entry)).ToList();
        var ids = touched.Where(entry => entry.State != EntityState.Added).Select(IdOf).ToList();
        var storedRows = ids.Count == 0 ? [] : await db.Set<SearchRow>().Where(row => ids.Contains(row.ThingId)).ToListAsync(ct);
        var (storedByKey, rows) = (storedRows.ToLookup(row => (row.Thing, row.ThingId)), new List<SearchRow>(storedRows));
        foreach (var entry in touched)
        {
            var (type, id) = (entry.Metadata.ClrType, IdOf(entry));
            var entityRows = storedByKey[(type.Name, id)].ToList();
            if (entry.State == EntityState.Deleted)
            {
                db.RemoveRange(entityRows);
                continue;
            }
            var texts = FieldsOf(entry.Metadata).Select(field => (string?)entry.CurrentValues[field]);
            var row = new SearchRow { Thing = type.Name, ThingId = id }.WithTexts(
                type,
                ((IDivisionScoped)entry.Entity).Division,
                (entry.Entity as IShared)?.Guests ?? "",
                texts.Concat(GetTitleEntries(entry).SelectMany(inboxEntry => inboxEntry.GetSearchTexts()))
            );
            if (entityRows.Count == 0)
                rows.Add(row);
            foreach (var old in entityRows.Select(db.Entry))
                (old.Property(each => each.Area).CurrentValue, old.Property(each => each.Words).CurrentValue) = (row.Area, row.Words);
        }
        return rows;

        static string IdOf(EntityEntry entry) => (entry.Entity as IStateful)?.Id ?? ((ISearched)entry.Entity).Id;

        IEnumerable<TurnRow> GetTitleEntries(EntityEntry entry) => entry.Entity is IStateful entity ? titleEntries[entity.Id] : [];

        bool AffectsIndex(EntityEntry entry) =>
            entry.State != EntityState.Modified
            || entry.Properties.Any(field =>
                field.IsModified
                && (field.Metadata.Name is nameof(IDivisionScoped.Division) or nameof(IShared.Guests) || FieldsOf(entry.Metadata).Contains(field.Metadata))
            )
            || GetTitleEntries(entry)
                .Select(db.Entry)
                .Any(turn => turn.State == EntityState.Detached || TurnTextFields.Any(name => turn.Property(name).IsModified));
    }
}
