using Microsoft.EntityFrameworkCore.ChangeTracking;
using Qingjian.Platform.Documents.Masking;

namespace Qingjian.Platform.Core.Storage;

/// <summary>SQLite stores U+0000 and unpaired surrogates in some form, and PostgreSQL refuses them. A request that contains one is refused at the HTTP edge.
/// Text that arrives by another way, such as a packet, a phone's sealed note or a truncated title, is stored on both engines with U+FFFD in its
/// place.</summary>
internal static class StoredText
{
    /// <summary>Replaces unstorable characters. Text that both engines can store is returned unchanged.</summary>
    public static string Sanitise(string text) =>
        text.Contains('\0', StringComparison.Ordinal) || text.AsSpan().ContainsAnyInRange('\uD800', '\uDFFF')
            ? string.Concat(text.EnumerateRunes().Select(sign => sign.Value == 0 ? Rune.ReplacementChar : sign))
            : text;

    /// <summary>Sanitises the texts of a row that are about to be written. Texts that are encrypted first do not need it.</summary>
    public static void SanitiseRow(EntityEntry row)
    {
        if (row.State is not (EntityState.Added or EntityState.Modified))
            return;
        foreach (var column in row.Metadata.GetProperties())
            if (
                column.ClrType == typeof(string)
                && QuotingColumns.IsWrittenAsItIs(column)
                && row.Property(column) is { CurrentValue: string text } value
                && (row.State == EntityState.Added || value.IsModified)
                && Sanitise(text) is var cleanText
                && cleanText != text
            )
                value.CurrentValue = cleanText;
    }
}
