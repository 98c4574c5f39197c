using Qingjian.Platform.Sheets;
using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Imports;

/// <summary>Guesses which column a heading of another system means: by the words other lists use, else by one containing the other.</summary>
internal static class Resembling
{
    /// <summary>The column that other lists call by this heading; null when none does.</summary>
    /// <param name="heading">Heading as it stands in the file.</param>
    /// <param name="columns">Columns still free.</param>
    public static string? Named(string heading, IReadOnlyList<TemplateColumn> columns)
    {
        var (whole, bare) = (heading.Replace("，", "、", StringComparison.Ordinal), Bare(heading));
        return columns
            .FirstOrDefault(column => Bare(column.Title).Equals(bare, Same) || column.Also.Any(word => word.Equals(bare, Same) || word.Equals(whole, Same)))
            ?.Title;
    }

    /// <summary>The column a heading most likely means: by name, else by one containing the other; null when none comes near.</summary>
    public static string? Among(string heading, IReadOnlyList<TemplateColumn> columns)
    {
        var bare = Bare(heading);
        return Named(heading, columns)
            ?? columns
                .FirstOrDefault(column =>
                    bare.Length > 1
                    && (bare.Contains(Bare(column.Title), StringComparison.Ordinal) || Bare(column.Title).Contains(bare, StringComparison.Ordinal))
                )
                ?.Title;
    }

    private const StringComparison Same = StringComparison.OrdinalIgnoreCase;

    // Units and blanks say nothing about which column it is.
    private static string Bare(string heading)
    {
        var cut = heading.IndexOf('（', StringComparison.Ordinal);
        if (cut <= 0 && Amounts.UnitOf(heading) is { Length: > 0 } unit)
            cut = heading[..heading.LastIndexOf(unit, StringComparison.Ordinal)].TrimEnd('/', '-', '—', ':', '：', '[', '【').Length;
        return (cut > 0 ? heading[..cut] : heading).Replace(" ", "", StringComparison.Ordinal).Replace("　", "", StringComparison.Ordinal);
    }
}
