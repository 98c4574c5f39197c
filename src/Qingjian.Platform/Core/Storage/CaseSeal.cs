using System.Collections.Concurrent;
using System.Reflection;
using Microsoft.EntityFrameworkCore.Metadata;
using Qingjian.Platform.Core.Workflows;

namespace Qingjian.Platform.Core.Storage;

/// <summary>One entity of a sealed case: the case, a sub-procedure, a visit, a file. In every module, the queries of an official who is not among its readers
/// find nothing that refers to it: no row with a required <c>CaseId</c>, and none that refers to it by a property marked
/// <see cref="UnderSealAttribute"/>.</summary>
public sealed class CaseSeal
{
    private const string CaseIdProperty = nameof(CaseId);

    private static readonly ConcurrentDictionary<Type, string[]> LinksByType = new();

    /// <summary>The case.</summary>
    public required string CaseId { get; init; }

    /// <summary>Id of the entity.</summary>
    public required string ObjectId { get; init; }

    /// <summary>Ids of the persons who see it, as <see cref="NameList.Of"/> writes them.</summary>
    public required string Readers { get; set; }

    /// <summary>The property by which rows of a type refer to something that may be sealed; null if they have none.</summary>
    internal static string? FindSealKey(IReadOnlyEntityType type) =>
        type.ClrType == typeof(CaseSeal)
            ? null
            : type.ClrType.GetProperties().FirstOrDefault(each => each.IsDefined(typeof(UnderSealAttribute)))?.Name
                ?? (BelongsToCase(type) ? CaseIdProperty : null);

    /// <summary>Builds seals for whatever the pending change attaches to a sealed entity, and in turn for whatever it attaches to those.</summary>
    internal static async Task<IReadOnlyList<CaseSeal>> BuildInheritedSeals(ModuleDb db, IReadOnlyList<AuditRecord> audits, CancellationToken ct)
    {
        var attachedIds = (
            from entry in db.ChangeTracker.Entries()
            where entry.State is EntityState.Added or EntityState.Modified && entry.Entity is IStateful or IHoldsFiles
            from link in GetSealLinks(entry.Metadata).Select(name => entry.Property(name))
            where link.CurrentValue is not null
            let joins = entry.State == EntityState.Added || link.IsModified
            from id in ((entry.Entity as IHoldsFiles)?.Files() ?? []).Concat(joins && entry.Entity is IStateful entity ? [entity.Id] : [])
            select (To: (string)link.CurrentValue!, Id: id)
        )
            .Concat(audits.SelectMany(audit => audit.Files))
            .ToLookup(each => each.To, each => each.Id);
        if (attachedIds.Count == 0)
            return [];
        var involvedIds = attachedIds.SelectMany(ids => ids.Append(ids.Key)).Distinct().ToList();
        var seals = await db.Set<CaseSeal>().AsNoTracking().Where(seal => involvedIds.Contains(seal.ObjectId)).ToListAsync(ct);
        var (storedCount, known) = (seals.Count, seals.Select(seal => (seal.CaseId, seal.ObjectId)).ToHashSet());
        for (var at = 0; at < seals.Count; at++)
            foreach (var id in attachedIds[seals[at].ObjectId])
                if (known.Add((seals[at].CaseId, id)))
                    seals.Add(
                        new CaseSeal
                        {
                            CaseId = seals[at].CaseId,
                            ObjectId = id,
                            Readers = seals[at].Readers,
                        }
                    );
        return seals[storedCount..];
    }

    // The properties by which a row refers to the entities whose seal it inherits.
    private static string[] GetSealLinks(IReadOnlyEntityType type) =>
        LinksByType.GetOrAdd(
            type.ClrType,
            static (row, ofCase) =>
                [
                    .. from property in row.GetProperties()
                    where property.IsDefined(typeof(SealedWithAttribute)) || (ofCase && property.Name == CaseIdProperty)
                    select property.Name,
                ],
            BelongsToCase(type)
        );

    private static bool BelongsToCase(IReadOnlyEntityType type) => type.FindProperty(CaseIdProperty) is { IsNullable: false };
}

/// <summary>The id in this property may be that of something under a <see cref="CaseSeal"/>; the row is hidden with it.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class UnderSealAttribute : Attribute;

/// <summary>If the id in this property belongs to something under a <see cref="CaseSeal"/>, the commit that sets it also seals the row's own id and its
/// <see cref="IHoldsFiles"/>. A required <c>CaseId</c> has this effect without the attribute.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class SealedWithAttribute : Attribute;

/// <summary>A row whose files belong to it alone, and are sealed with it.</summary>
public interface IHoldsFiles
{
    /// <summary>Ids of the stored files.</summary>
    IEnumerable<string> Files();
}
