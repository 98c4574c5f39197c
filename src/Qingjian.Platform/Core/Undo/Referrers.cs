using Microsoft.EntityFrameworkCore.Metadata;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;

namespace Qingjian.Platform.Core.Undo;

/// <summary>Finds references to a record that an import created, in the tables of all modules. A column refers to an <c>ExamQuestion</c> when it is called
/// <c>exam_question_id</c> or <c>question_id</c>, has a foreign key to it, or a rule says so.</summary>
internal sealed class Referrers(ModuleDb db, ILookup<string, UndoRule> rules)
{
    // Columns that refer to entities of any type with a state machine.
    private static readonly string[] GenericIdColumns = ["matter_id", "about_id", "owner_id", "thread_id"];

    private readonly Dictionary<IEntityType, List<Reference>> references = [];
    private readonly Dictionary<(string Table, string Column, string Value), int> storedCounts = [],
        removedCounts = [];

    /// <summary>Counts the current references to these records.</summary>
    public async Task CountReferences(IEnumerable<ImportedRecord> records, CancellationToken ct)
    {
        storedCounts.Clear();
        foreach (var sameType in records.Where(each => each.WasCreated).GroupBy(each => each.Entry.Metadata))
        foreach (var reference in (await FindReferences(sameType.Key, ct)).Where(each => each.Way == ReferenceWay.Holds))
        foreach (
            var (value, count) in await db.CountReferences(
                reference.Table!,
                reference.Column,
                [.. sameType.Select(each => GetReferencedValue(each, reference))],
                ct
            )
        )
            storedCounts[(reference.Table!, reference.Column, value)] = count;
    }

    /// <summary>Keeps those records of one file row that are referenced by anything other than the row's own records and records already marked for
    /// removal.</summary>
    public void KeepReferenced(IReadOnlyList<ImportedRecord> rowRecords)
    {
        var ownCounts = rowRecords.Where(each => each.WasCreated).SelectMany(ListOutgoingValues).CountBy(name => name).ToDictionary();
        foreach (var record in rowRecords.Where(each => each.WasCreated))
        foreach (var reference in references[record.Entry.Metadata].Where(each => each.Way == ReferenceWay.Holds))
        {
            var name = (reference.Table!, reference.Column, GetReferencedValue(record, reference));
            // The referring record is not named, because it may be a sealed case or a planned visit.
            if (storedCounts.GetValueOrDefault(name) > ownCounts.GetValueOrDefault(name) + removedCounts.GetValueOrDefault(name))
                record.KeepBecause(reference.Why ?? "导入后已被其他记录引用；如引用记录也是导入的，请先撤销相应的导入。");
        }
    }

    /// <summary>Notes that a record is marked for removal but still counted by the database.</summary>
    public void NoteRemoval(ImportedRecord record)
    {
        foreach (var name in ListOutgoingValues(record))
            removedCounts[name] = removedCounts.GetValueOrDefault(name) + 1;
    }

    /// <summary>Called once the marked records have been removed, or stay after all.</summary>
    public void ClearRemovals() => removedCounts.Clear();

    /// <summary>Removes, with the next commit, the rows that were derived from these records alone.</summary>
    public async Task RemoveDerived(IEnumerable<ImportedRecord> records, CancellationToken ct)
    {
        foreach (var sameType in records.Where(each => each.WasCreated).GroupBy(each => each.Entry.Metadata))
        foreach (var reference in references[sameType.Key].Where(each => each.Way == ReferenceWay.GoesAlong))
            await db.RemoveReferencingRows(reference.Table!, reference.Column, [.. sameType.Select(each => GetReferencedValue(each, reference))], ct);
    }

    private static string GetReferencedValue(ImportedRecord record, Reference reference) =>
        reference.Property is { } property ? record.GetText(property) ?? "" : record.Change.Key[0];

    private static IEnumerable<(string, string, string)> ListOutgoingValues(ImportedRecord record) =>
        from property in record.Entry.Properties
        where property.CurrentValue is string { Length: > 0 and <= 64 }
        select (record.Change.Table, property.Metadata.GetColumnName(), (string)property.CurrentValue!);

    private async Task<List<Reference>> FindReferences(IEntityType type, CancellationToken ct)
    {
        if (references.TryGetValue(type, out var known))
            return known;
        List<Reference> wanted = [.. rules[type.GetTableName()!].SelectMany(rule => rule.References).OrderBy(each => each.Table is null)];
        if (type.FindPrimaryKey()!.Properties is [{ ClrType: var key }] && key == typeof(string))
        {
            var words = ModelConventions.ToSnakeCase(type.ClrType.Name).Split('_');
            wanted.AddRange(
                type.GetReferencingForeignKeys().Select(each => new Reference(each.DeclaringEntityType.GetTableName(), each.Properties[0].GetColumnName()))
            );
            wanted.AddRange(words.Select((_, at) => new Reference(Table: null, $"{string.Join('_', words[at..])}_id")));
            if (type.ClrType.IsAssignableTo(typeof(IStateful)))
                wanted.AddRange(GenericIdColumns.Select(column => new Reference(Table: null, column)));
        }
        List<Reference> found = [];
        foreach (var reference in wanted)
            found.AddRange(
                reference.Table is null ? (await db.ListTablesWith(reference.Column, ct)).Select(table => reference with { Table = table }) : [reference]
            );
        // Inbox entries are derived from the entities, and never prevent their removal.
        return references[type] = [.. found.Where(each => each.Table != "platform_turn").DistinctBy(each => (each.Table, each.Column))];
    }
}
