using Microsoft.EntityFrameworkCore.ChangeTracking;

namespace Qingjian.Platform.Core.Storage;

/// <summary>Digests of changed rows: the audit log proves what changed without storing the values.</summary>
internal static class RowDigests
{
    /// <summary>The row's own id, and the ids of the rows that it refers to.</summary>
    public static IEnumerable<string> ListRelatedIds(EntityEntry entry) =>
        entry
            .Metadata.GetKeys()
            .SelectMany(key => key.Properties)
            .Concat(entry.Metadata.GetForeignKeys().SelectMany(key => key.Properties))
            .Select(property => entry.CurrentValues[property])
            .OfType<string>();

    /// <summary>SHA-256 of the rows before and after; null where there were none, or are none left.</summary>
    public static (string? Before, string? After) Compute(IEnumerable<EntityEntry> changed)
    {
        using var before = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        using var after = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        var (hadRows, hasRows) = (false, false);
        foreach (var entry in changed)
        {
            if (entry.State != EntityState.Added)
                hadRows = Append(before, entry, entry.OriginalValues);
            if (entry.State != EntityState.Deleted)
                hasRows = Append(after, entry, entry.CurrentValues);
        }
        return (hadRows ? Convert.ToHexStringLower(before.GetHashAndReset()) : null, hasRows ? Convert.ToHexStringLower(after.GetHashAndReset()) : null);

        static bool Append(IncrementalHash hash, EntityEntry entry, PropertyValues values)
        {
            var text = new StringBuilder(entry.Metadata.ClrType.Name);
            foreach (var property in values.Properties)
                text.Append('|').Append(property.Name).Append('=').Append(JsonSerializer.Serialize(values[property], StoredJson.Options));
            hash.AppendData(Encoding.UTF8.GetBytes(text.Append('\n').ToString()));
            return true;
        }
    }
}
