using ExcelDataReader;
using ExcelDataReader.Exceptions;

namespace Qingjian.Platform.Files.Sheets;

/// <summary>Reads workbooks of every age: xlsx, xlsb and the xls that older systems still send.</summary>
internal static class BookSheets
{
    private const int LastRow = 1 << 20,
        LastColumn = 1 << 14;

    // Most cells of all sheets together, including empty cells between values: a few bytes may name a distant cell.
    private const long MaxCells = 40_000_000;

    /// <summary>The visible sheets that hold anything. Formulas are never run: their last value is read.</summary>
    public static Outcome<List<SheetTable>> Read(Stream content, SheetBudget budget)
    {
        Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);
        var surveys = new Dictionary<string, SheetSurvey>();
        bool from1904;
        if (SheetKind.IsZip(content))
        {
            using var parts = new OfficeParts(content);
            if (parts.CheckSize(budget) is { } tooLarge)
                return tooLarge;
            (surveys, from1904) = SheetSurvey.SurveyBook(parts);
        }
        else
            from1904 = UsesDate1904(content);
        content.Position = 0;
        try
        {
            using var book = ExcelReaderFactory.CreateReader(content, new ExcelReaderConfiguration { LeaveOpen = true });
            var tables = new List<SheetTable>();
            var cells = 0L;
            do
            {
                if (book.VisibleState != "visible")
                    continue;
                var survey = surveys.GetValueOrDefault(book.Name ?? "") ?? new(book.RowCount, [], []);
                cells += (long)survey.Rows * Math.Clamp(book.FieldCount, 1, SheetReader.MaxColumns);
                if (survey.Rows > LastRow || book.FieldCount > LastColumn || cells > MaxCells)
                    return Refusal.Of("sheet-too-large", "表格的范围过大，可能存在远离数据区域的单元格。请只将有内容的部分复制到新的工作簿，再上传。");
                if (!ReadRows(book, survey, new(from1904), budget).Try(out var rows, out var why))
                    return why;
                if (rows.Count > 0)
                    tables.Add(new(book.Name ?? "", rows) { Merged = ListTopMerges(book.MergeCells ?? []) });
            } while (book.NextResult());
            return tables;
        }
        catch (InvalidPasswordException)
        {
            return Refusal.Of("sheet-password", "文件设有打开密码，无法读取。请在Excel或WPS中去掉密码，保存后再上传。");
        }
    }

    private static Outcome<List<SheetRow>> ReadRows(IExcelDataReader book, SheetSurvey survey, ShownCell shown, SheetBudget budget)
    {
        var (rows, cells) = (new List<SheetRow>(), new List<string>());
        var columns = Math.Min(book.FieldCount, SheetReader.MaxColumns);
        for (var row = 0; row < survey.Rows && book.Read(); row++)
        {
            cells.Clear();
            for (var column = 0; column < columns; column++)
                cells.Add(survey.Uncomputed.Contains((row, column)) ? SheetText.Uncomputed : SheetText.Read(budget.CountText(shown.FormatValue(book, column))));
            var filled = cells.FindLastIndex(static cell => cell.Length > 0) + 1;
            budget.CountCells(filled);
            if (filled > 0)
                rows.Add(new(row + 1, cells[..filled]) { Hidden = book.RowHeight == 0 || survey.HiddenRows.Contains(row) });
            if (rows.Count > SheetReader.MaxLines)
                return SheetReader.TooLarge();
        }
        FillMergedRows(rows, book.MergeCells ?? [], budget);
        return rows;
    }

    // The merged ranges of the top rows, where titles and headings are.
    private static List<MergedCells> ListTopMerges(CellRange[] merged) =>
        [
            .. merged
                .Where(range => range.FromRow < SheetReader.TopRows && range.FromColumn < SheetReader.MaxColumns)
                .Take(5 * SheetReader.MaxColumns)
                .Select(range => new MergedCells(range.FromRow + 1, range.FromColumn, range.ToRow - range.FromRow + 1, range.ToColumn - range.FromColumn + 1)),
        ];

    // The library does not report the date system. Near the start of an xls is the record Date1904, here with its flag set, followed by CalcPrecision ([MS-XLS]
    // 2.4).
    private static bool UsesDate1904(Stream content)
    {
        var start = new byte[Math.Min(content.Length, 1 << 16)];
        content.Position = 0;
        content.ReadExactly(start);
        return start.AsSpan().IndexOf((ReadOnlySpan<byte>)[0x22, 0, 2, 0, 1, 0, 0x0E, 0, 2, 0]) >= 0;
    }

    // Copies the value of a cell that is merged over several rows into each of those rows.
    private static void FillMergedRows(List<SheetRow> rows, CellRange[] merged, SheetBudget budget)
    {
        var multiRowRanges = merged.Where(range => range.ToRow > range.FromRow && range.FromColumn < SheetReader.MaxColumns).ToList();
        if (multiRowRanges.Count == 0)
            return;
        var places = rows.Select((row, at) => (row.Number, at)).ToDictionary(row => row.Number - 1, row => row.at);
        var lastMergedRows = new Dictionary<int, int>();
        foreach (var range in multiRowRanges.OrderBy(range => range.FromRow).ThenByDescending(range => range.FromColumn))
        {
            // Ranges that overlap would have the same rows written again and again.
            if (range.FromRow <= lastMergedRows.GetValueOrDefault(range.FromColumn, -1))
                continue;
            lastMergedRows[range.FromColumn] = range.ToRow;
            if (!places.TryGetValue(range.FromRow, out var first) || rows[first].Cell(range.FromColumn) is not { Length: > 0 } text)
                continue;
            for (var at = first + 1; at < rows.Count && rows[at].Number - 1 <= range.ToRow; at++)
            {
                var cells = (List<string>)rows[at].Cells;
                budget.CountCells(Math.Max(0, range.FromColumn + 1 - cells.Count));
                cells.EnsureCapacity(range.FromColumn + 1);
                while (cells.Count <= range.FromColumn)
                    cells.Add("");
                cells[range.FromColumn] = budget.CountText(text);
            }
        }
    }
}
