using System.Reflection;
using System.Runtime.CompilerServices;
using Microsoft.EntityFrameworkCore.ChangeTracking;
using Microsoft.EntityFrameworkCore.Metadata;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Platform.Core.Storage;

/// <summary>The table of a type that has <see cref="TamperEvidentAttribute"/>. Digests are taken of values in their stored form, so a later build that would
/// format a column differently still finds it intact. For an encrypted column the clear value counts, so a new key changes no digest.</summary>
internal sealed class TamperEvidentTable(IEntityType type, TamperEvidentAttribute attribute)
{
    public string Name => type.GetTableName()!;
    public string OwnerType => attribute.OwnerType;

    // The version says nothing about the evidence, and a merger of sources moves rows to another enterprise without going through ModuleDb.Commit.
    private IEnumerable<IProperty> Columns =>
        type.GetProperties().Where(column => column.Name is not (nameof(IVersioned.Version) or nameof(IOfEnterprise.EnterpriseId)));

    /// <summary>Null for a type that is not tamper-evident.</summary>
    public static TamperEvidentTable? Of(IEntityType type) =>
        type.ClrType.GetCustomAttribute<TamperEvidentAttribute>() is { } attribute ? new(type, attribute) : null;

    /// <summary>The tamper-evident tables of all modules.</summary>
    public static List<TamperEvidentTable> ListAll(IServiceProvider scope) =>
        [.. scope.GetServices<TablesOf>().SelectMany(tables => tables.Learn(scope).GetEntityTypes()).Select(Of).OfType<TamperEvidentTable>()];

    /// <summary>What the pending change writes into a row; null when it writes nothing tamper-evident. Of a changed row only the written columns count: an
    /// action must not certify what somebody altered in the others.</summary>
    public EvidenceItem? BuildEvidence(EntityEntry entry)
    {
        var writtenColumns = Columns.Where(column => entry.State == EntityState.Added || entry.Property(column).IsModified).ToList();
        if (entry.State == EntityState.Modified && writtenColumns.Count == 0)
            return null;
        var (owner, record) = BuildRecord(writtenColumns, column => ColumnCipher.ToClearColumnValue(column, entry.Property(column).CurrentValue));
        return (entry.State == EntityState.Deleted ? record with { Columns = null } : record).ToEvidenceItem(owner);
    }

    /// <summary>Every row as it stands, read on a connection of its own.</summary>
    public async IAsyncEnumerable<(string Owner, RowRecord Record)> ReadRows(MainDatabase store, [EnumeratorCancellation] CancellationToken ct)
    {
        var columns = Columns.ToList();
        await using var connection = await store.Open(ct);
        await using var select = connection.CreateCommand();
        select.CommandText = $"SELECT {string.Join(", ", columns.Select(column => $"\"{column.GetColumnName()}\""))} FROM {Name}";
        await using var reader = await select.ExecuteReaderAsync(ct);
        while (await reader.ReadAsync(ct))
            yield return BuildRecord(columns, column => ColumnCipher.DecryptOrKeep(column, reader.GetValue(columns.IndexOf(column))));
    }

    private (string Owner, RowRecord Record) BuildRecord(List<IProperty> columns, Func<IProperty, object?> valueOf) =>
        (
            FormatValue(valueOf(type.FindProperty(attribute.OwnerId)!)),
            new(
                $"{Name}/{string.Join('/', type.FindPrimaryKey()!.Properties.Select(key => FormatValue(valueOf(key))))}",
                columns.ToDictionary(column => column.GetColumnName(), column => Digest(valueOf(column)))
            )
        );

    private static string Digest(object? value) =>
        value is null or DBNull ? "" : Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(FormatValue(value))).AsSpan(0, 16));

    // SQLite returns a boolean as a number, and negative zero as zero.
    private static string FormatValue(object? value) =>
        value switch
        {
            bool truth => truth ? "1" : "0",
            double and 0 => "0",
            _ => Convert.ToString(value, CultureInfo.InvariantCulture) ?? "",
        };
}
