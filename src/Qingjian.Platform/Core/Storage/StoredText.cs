using Microsoft.EntityFrameworkCore.ChangeTracking;
using Qingjian.Platform.Documents.Masking;

namespace Qingjian.Platform.Core.Storage;

/// <summary>SQLite keeps U+0000 and half of a surrogate pair in some way, and PostgreSQL refuses them. What a caller sends with one is refused at the edge.
/// What comes by another way, such as a packet, a phone's sealed note or a title that was cut, is stored with U+FFFD in its place on both.</summary>
internal static class StoredText
{
    /// <summary>The text itself where both stores can keep it.</summary>
    public static string Mended(string text) =>
        text.Contains('\0', StringComparison.Ordinal) || text.AsSpan().ContainsAnyInRange('\uD800', '\uDFFF')
            ? string.Concat(text.EnumerateRunes().Select(sign => sign.Value == 0 ? Rune.ReplacementChar : sign))
            : text;

    /// <summary>Mends the texts of a row that are about to be written. Those that are encrypted first need none.</summary>
    public static void Mend(EntityEntry row)
    {
        if (row.State is not (EntityState.Added or EntityState.Modified))
            return;
        foreach (var column in row.Metadata.GetProperties())
            if (
                column.ClrType == typeof(string)
                && QuotingColumns.IsWrittenAsItIs(column)
                && row.Property(column) is { CurrentValue: string text } value
                && (row.State == EntityState.Added || value.IsModified)
                && Mended(text) is var mended
                && mended != text
            )
                value.CurrentValue = mended;
    }
}
