namespace Qingjian.Registry.Imports;

/// <summary>A sheet as it came, with what each row is taken for.</summary>
/// <param name="Name">Name on its tab; empty for a text file.</param>
/// <param name="Rows">Its first and its last rows.</param>
/// <param name="Merged">Merged cells of title and headings.</param>
/// <param name="Omitted">How many rows between those are not shown.</param>
internal sealed record ShownSheet(string Name, IReadOnlyList<ShownRow> Rows, IReadOnlyList<MergedCells> Merged, int Omitted)
{
    // Enough rows for the hours of a month, and for the sums below a table.
    private const int FirstRows = 760,
        LastRows = 10,
        LongestCell = 60;

    public static ShownSheet Of(SheetLayout sheet, IReadOnlyList<TemplateColumn> columns)
    {
        var (all, describeNonData) = (sheet.Table.Rows, sheet.BuildNonDataCheck(columns));
        var data = new Lazy<List<SheetRow>>(() => [.. sheet.Below.Where(row => !row.Hidden && describeNonData(row) is null)]);
        return new(
            sheet.Table.Name,
            [.. all.Where((_, at) => at < FirstRows || at >= all.Count - LastRows).Select(ToShownRow)],
            [.. sheet.Table.Merged.Where(cells => cells.Row + cells.Rows - 1 <= sheet.Head.Number)],
            Math.Max(0, all.Count - FirstRows - LastRows)
        );

        ShownRow ToShownRow(SheetRow row)
        {
            var (part, remark) =
                row.Number < sheet.Top ? (SheetPart.Above, DescribeLineAbove(row, sheet))
                : row.Number <= sheet.Head.Number ? (SheetPart.Heading, "表头")
                : row.Hidden ? (SheetPart.Left, "隐藏的行，不导入")
                : describeNonData(row) is { } what ? (SheetPart.Left, $"{what}，不导入{DescribeAgreement(what, row, sheet, data)}")
                : (SheetPart.Row, "");
            return new(
                row.Number,
                [.. row.Cells.Select(cell => cell.Length > LongestCell ? $"{string.Concat(cell.EnumerateRunes().Take(LongestCell))}…" : cell)],
                part,
                remark
            );
        }
    }

    private static string DescribeLineAbove(SheetRow row, SheetLayout sheet) =>
        sheet.Facts.Values.Any(fact => row.Cells.Any(cell => cell.Contains(fact, StringComparison.Ordinal))) ? "读出的内容见表格上方" : "标题或说明";

    // A platform leaves flagged values out of its sums, so a sum is checked only against what it could be, whichever rows were left out.
    private static string DescribeAgreement(string what, SheetRow row, SheetLayout sheet, Lazy<List<SheetRow>> data)
    {
        Func<decimal, List<decimal>, decimal, bool>? fits = what switch
        {
            "“最大值”" or "“最小值”" => (stated, values, step) => values.Exists(value => Math.Abs(value - stated) <= step),
            _ when what.Contains('均', StringComparison.Ordinal) => (stated, values, step) => stated >= values.Min() - step && stated <= values.Max() + step,
            "“样本数”" => (stated, values, _) => stated <= values.Count,
            "“合计”" or "“总计”" => (stated, values, step) => Math.Abs(values.Sum() - stated) <= step * values.Count,
            _ => null,
        };
        if (fits is null)
            return "";
        var checkedColumns = (
            from heading in sheet.Headings
            let stated = ParseNumber(row.Cell(heading.At))
            where heading.Column is not null && stated is not null
            let values = data.Value.Select(each => ParseNumber(each.Cell(heading.At))).OfType<decimal>().ToList()
            where values.Count > 0
            select (heading.At, Fits: fits(stated!.Value, values, new decimal(1, 0, 0, false, stated.Value.Scale)))
        ).ToList();
        var mismatchedColumns = checkedColumns.Where(each => !each.Fits).Select(each => Heading.ToLetters(each.At)).ToList();
        return checkedColumns.Count == 0 ? ""
            : mismatchedColumns.Count == 0 ? "；与已读取的各行相符"
            : $"；{string.Join('、', mismatchedColumns)}列与已读取的各行不符，请核对是否有遗漏";
    }

    private static decimal? ParseNumber(string cell) =>
        decimal.TryParse(cell, NumberStyles.Number, CultureInfo.InvariantCulture, out var number) && Math.Abs(number) < 1e15m ? number : null;
}

/// <summary>What a row of a sheet is taken for.</summary>
internal enum SheetPart
{
    Above,
    Heading,
    Row,

    /// <summary>It stands below the headings and is not imported: a sum, signatures, a hidden row.</summary>
    Left,
}

/// <param name="Remark">How it is read, in a few words; empty for a row of the list.</param>
internal sealed record ShownRow(int Number, IReadOnlyList<string> Cells, SheetPart Part, string Remark);
