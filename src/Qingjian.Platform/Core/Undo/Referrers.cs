using Microsoft.EntityFrameworkCore.Metadata;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;

namespace Qingjian.Platform.Core.Undo;

/// <summary>Finds references to a record that an import created, in the tables of all modules. A column refers to an <c>ExamQuestion</c> when it is called
/// <c>exam_question_id</c> or <c>question_id</c>, has a foreign key to it, or a rule says so.</summary>
internal sealed class Referrers(ModuleDb db, ILookup<string, UndoRule> rules)
{
    // Columns that refer to entities of any type with a state machine.
    private static readonly string[] OfAnyThing = ["matter_id", "about_id", "owner_id", "thread_id"];

    private readonly Dictionary<IEntityType, List<Reference>> references = [];
    private readonly Dictionary<(string Table, string Column, string Value), int> stored = [],
        leaving = [];

    /// <summary>Counts the current references to these records.</summary>
    public async Task Read(IEnumerable<ImportedRecord> records, CancellationToken ct)
    {
        stored.Clear();
        foreach (var same in records.Where(each => each.Made).GroupBy(each => each.Entry.Metadata))
        foreach (var reference in (await Of(same.Key, ct)).Where(each => each.Way == ReferenceWay.Holds))
        foreach (var (value, count) in await db.CountNamed(reference.Table!, reference.Column, [.. same.Select(each => NameOf(each, reference))], ct))
            stored[(reference.Table!, reference.Column, value)] = count;
    }

    /// <summary>Keeps those records of one file row that are referenced by anything other than the row's own records and records already marked for
    /// removal.</summary>
    public void Hold(IReadOnlyList<ImportedRecord> together)
    {
        var own = together.Where(each => each.Made).SelectMany(Names).CountBy(name => name).ToDictionary();
        foreach (var record in together.Where(each => each.Made))
        foreach (var reference in references[record.Entry.Metadata].Where(each => each.Way == ReferenceWay.Holds))
        {
            var name = (reference.Table!, reference.Column, NameOf(record, reference));
            // The referring record is not named, because it may be a sealed case or a planned visit.
            if (stored.GetValueOrDefault(name) > own.GetValueOrDefault(name) + leaving.GetValueOrDefault(name))
                record.Stays(reference.Why ?? "导入以后已经有别的记录用到它；那些记录也是导入的，请先撤销那次导入。");
        }
    }

    /// <summary>Notes that a record is marked for removal but still counted by the database.</summary>
    public void Leaves(ImportedRecord record)
    {
        foreach (var name in Names(record))
            leaving[name] = leaving.GetValueOrDefault(name) + 1;
    }

    /// <summary>Called once the marked records have been removed, or stay after all.</summary>
    public void Forget() => leaving.Clear();

    /// <summary>Removes, with the next commit, the rows that were derived from these records alone.</summary>
    public async Task RemoveDerived(IEnumerable<ImportedRecord> records, CancellationToken ct)
    {
        foreach (var same in records.Where(each => each.Made).GroupBy(each => each.Entry.Metadata))
        foreach (var reference in references[same.Key].Where(each => each.Way == ReferenceWay.GoesAlong))
            await db.RemoveNamed(reference.Table!, reference.Column, [.. same.Select(each => NameOf(each, reference))], ct);
    }

    private static string NameOf(ImportedRecord record, Reference reference) =>
        reference.Property is { } property ? record.Text(property) ?? "" : record.Change.Key[0];

    private static IEnumerable<(string, string, string)> Names(ImportedRecord record) =>
        from property in record.Entry.Properties
        where property.CurrentValue is string { Length: > 0 and <= 64 }
        select (record.Change.Table, property.Metadata.GetColumnName(), (string)property.CurrentValue!);

    private async Task<List<Reference>> Of(IEntityType type, CancellationToken ct)
    {
        if (references.TryGetValue(type, out var known))
            return known;
        List<Reference> wanted = [.. rules[type.GetTableName()!].SelectMany(rule => rule.References).OrderBy(each => each.Table is null)];
        if (type.FindPrimaryKey()!.Properties is [{ ClrType: var key }] && key == typeof(string))
        {
            var words = ModelConventions.Snake(type.ClrType.Name).Split('_');
            wanted.AddRange(
                type.GetReferencingForeignKeys().Select(each => new Reference(each.DeclaringEntityType.GetTableName(), each.Properties[0].GetColumnName()))
            );
            wanted.AddRange(words.Select((_, at) => new Reference(null, $"{string.Join('_', words[at..])}_id")));
            if (type.ClrType.IsAssignableTo(typeof(IStateful)))
                wanted.AddRange(OfAnyThing.Select(column => new Reference(null, column)));
        }
        List<Reference> found = [];
        foreach (var reference in wanted)
            found.AddRange(
                reference.Table is null ? (await db.TablesWith(reference.Column, ct)).Select(table => reference with { Table = table }) : [reference]
            );
        // Inbox entries are derived from the entities, and never prevent their removal.
        return references[type] = [.. found.Where(each => each.Table != "platform_turn").DistinctBy(each => (each.Table, each.Column))];
    }
}
