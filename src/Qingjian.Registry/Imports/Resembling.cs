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
        // 行政相对人代码_1（统一社会信用代码） says in its brackets what it is.
        var inner = heading.Split('（', '）') is [_, { Length: > 3 } bracketed, ""] && !IsOfAnother(bare) ? bracketed : null;
        var measured = Amounts.UnitOf(heading).Length > 0;
        return (
            columns.FirstOrDefault(column => Words(column).Any(word => word.Equals(bare, Same) || word.Equals(whole, Same)))
            // 处罚金额/万元 is 处罚金额（元） in another unit. Without a unit the heading matches nothing known.
            ?? columns.FirstOrDefault(column => measured && column.Also.Any(word => Amounts.UnitOf(word).Length > 0 && Bare(word) == bare))
            ?? columns.FirstOrDefault(column => Bare(column.Title).Replace("日期", "时间", Same) == bare.Replace("日期", "时间", Same))
            ?? columns.FirstOrDefault(column => inner is not null && Words(column).Contains(inner))
        )?.Title;

        static IEnumerable<string> Words(TemplateColumn column) => column.Also.Prepend(Bare(column.Title));
    }

    /// <summary>The column a heading most likely means: by name, else by one containing the other; null when none comes near.</summary>
    public static string? Among(string heading, IReadOnlyList<TemplateColumn> columns)
    {
        var bare = Bare(heading);
        return Named(heading, columns)
            ?? columns
                .FirstOrDefault(column =>
                    bare.Length > 1
                    && (
                        (bare.Contains(Bare(column.Title), StringComparison.Ordinal) && !IsOfAnother(bare.Replace(Bare(column.Title), "", Same)))
                        || Bare(column.Title).Contains(bare, StringComparison.Ordinal)
                    )
                )
                ?.Title;
    }

    private const StringComparison Same = StringComparison.OrdinalIgnoreCase;

    // An official table names the authority, its source and the party's head beside the party, under headings with the same ending.
    private static readonly string[] Others = ["机关", "来源单位", "代表人", "举报人", "投诉人", "来电人", "运维单位", "上级单位"];

    private static bool IsOfAnother(string words) => Others.Any(other => words.Contains(other, StringComparison.Ordinal));

    // Units and blanks say nothing about which column it is.
    private static string Bare(string heading)
    {
        var cut = heading.IndexOf('（', StringComparison.Ordinal);
        if (cut <= 0 && Amounts.UnitOf(heading) is { Length: > 0 } unit)
            cut = heading[..heading.LastIndexOf(unit, StringComparison.Ordinal)].TrimEnd('/', '-', '—', ':', '：', '[', '【').Length;
        return (cut > 0 ? heading[..cut] : heading).Replace(" ", "", StringComparison.Ordinal).Replace("　", "", StringComparison.Ordinal);
    }
}
