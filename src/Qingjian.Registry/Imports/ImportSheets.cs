using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Imports;

/// <summary>What of a file is read: the sheet whose headings fit best, and others with the same headings.</summary>
/// <param name="Head">Row of the headings.</param>
/// <param name="First">Rows of the first sheet read, headings and what stands above them included.</param>
/// <param name="Rows">Rows below the headings, each with the name of its sheet where several are read.</param>
/// <param name="Unread">Sheets that hold something and are not read.</param>
/// <param name="Hidden">Rows below the headings that the file hides, by a filter or by hand: whoever sends it means what he sees.</param>
internal sealed record ImportSheets(
    SheetRow Head,
    IReadOnlyList<SheetRow> First,
    IReadOnlyList<(string? Sheet, SheetRow Row)> Rows,
    IReadOnlyList<string> Unread,
    int Hidden
)
{
    /// <summary>What 单位：万元 above the headings says, by the sheet as <see cref="Rows"/> names it; empty where nothing does.</summary>
    public Func<string?, string> UnitAbove { get; private init; } = _ => "";

    /// <summary>Null when no row of any sheet looks like headings.</summary>
    /// <param name="tables">Sheets of the file.</param>
    /// <param name="columns">Columns of the template.</param>
    /// <param name="remembered">Headings the bureau chose before.</param>
    /// <param name="number">Row of the headings as a person chose it.</param>
    public static ImportSheets? Choose(
        IReadOnlyList<SheetTable> tables,
        IReadOnlyList<TemplateColumn> columns,
        IReadOnlyDictionary<string, string> remembered,
        int? number
    )
    {
        var found = tables.Select(table => (Table: table, Head: Headings.Row(table.Rows, columns, remembered, number))).ToList();
        if (
            found.Where(each => each.Head is not null).OrderByDescending(each => Headings.Known(each.Head!, columns, remembered)).FirstOrDefault()
            is not { Head: { } head } best
        )
            return null;
        var titles = Titles(head);
        var read = found.Where(each => each.Head is not null && Titles(each.Head).SequenceEqual(titles)).ToList();
        var below = read.SelectMany(each =>
                each.Table.Rows.Where(row => row.Number > each.Head!.Number).Select(row => (Sheet: read.Count > 1 ? each.Table.Name : null, Row: row))
            )
            .ToLookup(each => each.Row.Hidden);
        var units = read.ToLookup(each => read.Count > 1 ? each.Table.Name : null, each => Unit(each.Table, each.Head!));
        return new(head, best.Table.Rows, [.. below[false]], [.. found.Except(read).Select(each => each.Table.Name)], below[true].Count())
        {
            UnitAbove = sheet => units[sheet].First(),
        };
    }

    private static string Unit(SheetTable table, SheetRow head) =>
        table
            .Rows.TakeWhile(row => row.Number < head.Number)
            .SelectMany(row => row.Cells)
            .Select(cell => Headings.Plain(cell).TrimEnd('）').Replace("人民币", "", StringComparison.Ordinal))
            .Where(cell => cell.Contains("单位", StringComparison.Ordinal))
            .Select(cell => Amounts.UnitOf(cell + "）"))
            .FirstOrDefault(unit => unit.Length > 0)
        ?? "";

    private static List<string> Titles(SheetRow head) => [.. head.Cells.Select(Headings.Plain).Reverse().SkipWhile(title => title.Length == 0).Reverse()];
}
