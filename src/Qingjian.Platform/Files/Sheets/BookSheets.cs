using System.IO.Compression;
using System.Xml;
using System.Xml.Linq;
using ExcelDataReader;
using ExcelDataReader.Exceptions;

namespace Qingjian.Platform.Files.Sheets;

/// <summary>Reads workbooks of every age: xlsx, xlsb and the xls that older systems still send.</summary>
internal static class BookSheets
{
    private const int MaxParts = 1000,
        LastRow = 1 << 20,
        LastColumn = 1 << 14;

    // Most cells of all sheets together, including empty cells between values: a few bytes may name a distant cell.
    private const long MaxCells = 40_000_000;

    /// <summary>The visible sheets that hold anything. Formulas are never run: their last value is read.</summary>
    public static Outcome<List<SheetTable>> Read(Stream content, SheetBudget budget)
    {
        Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);
        var surveys = new Dictionary<string, Survey>();
        bool from1904;
        if (SheetKind.IsZip(content))
        {
            // A small file may unpack to a huge size, so the declared sizes are added up first. No part is inflated beyond its declared size.
            using var zip = new ZipArchive(content, ZipArchiveMode.Read, leaveOpen: true);
            var unpacked = zip.Entries.Sum(part => (double)Math.Max(part.Length, part.CompressedLength));
            if (zip.Entries.Count > MaxParts || unpacked > SheetBudget.MaxUnpacked)
                return Refusal.Of(
                    "sheet-too-large",
                    $"文件解开后超过{SheetBudget.MaxUnpacked >> 20} MB，或者部件多于{MaxParts}个。请删去图片和用不到的工作表，或者分成几个文件上传。"
                );
            if (unpacked > budget.Most)
                return SheetBudget.Exceeded;
            var parts = ListSheetParts(zip).ToList();
            if (parts.DistinctBy(each => each.Part).Count() < parts.Count)
                throw new InvalidDataException("Sheets share a part.");
            surveys = parts.ToDictionary(each => each.Name, each => SurveySheet(each.Part));
            from1904 =
                zip.GetEntry("xl/workbook.xml") is { } workbook
                && Load(workbook).Descendants().Any(element => (string?)element.Attribute("date1904") is "1" or "true");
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
                var survey = surveys.GetValueOrDefault(book.Name ?? "") ?? new(book.RowCount, []);
                cells += (long)survey.Rows * Math.Clamp(book.FieldCount, 1, SheetReader.MaxColumns);
                if (survey.Rows > LastRow || book.FieldCount > LastColumn || cells > MaxCells)
                    return Refusal.Of("sheet-too-large", "表格的范围太大，多半是很远的地方还有单元格。请只把有内容的部分复制到新的工作簿，再上传。");
                if (!ReadRows(book, survey, new(from1904), budget).Try(out var rows, out var why))
                    return why;
                if (rows.Count > 0)
                    tables.Add(new(book.Name ?? "", rows) { Merged = ListTopMerges(book.MergeCells ?? []) });
            } while (book.NextResult());
            return tables;
        }
        catch (InvalidPasswordException)
        {
            return Refusal.Of("sheet-password", "文件设有打开密码，读不了。请在Excel或WPS中去掉密码，保存后再上传。");
        }
    }

    /// <param name="Rows">The number of rows up to the last that holds a value; cells below it are only formatted.</param>
    /// <param name="Spoilt">Formulas that failed, and formulas written without their value: an office program calculates the value when it opens the file, but
    /// this reader finds nothing.</param>
    private sealed record Survey(int Rows, Dictionary<(int Row, int Column), string> Spoilt);

    private static Outcome<List<SheetRow>> ReadRows(IExcelDataReader book, Survey survey, ShownCell shown, SheetBudget budget)
    {
        var (rows, cells) = (new List<SheetRow>(), new List<string>());
        var columns = Math.Min(book.FieldCount, SheetReader.MaxColumns);
        for (var row = 0; row < survey.Rows && book.Read(); row++)
        {
            cells.Clear();
            for (var column = 0; column < columns; column++)
                cells.Add(survey.Spoilt.TryGetValue((row, column), out var error) ? error : SheetText.Read(budget.CountText(shown.FormatValue(book, column))));
            var filled = cells.FindLastIndex(static cell => cell.Length > 0) + 1;
            budget.CountCells(filled);
            if (filled > 0)
                rows.Add(new(row + 1, cells[..filled]) { Hidden = book.RowHeight == 0 });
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
                .Where(range => range.FromRow < 20 && range.FromColumn < SheetReader.MaxColumns)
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

    private static Survey SurveySheet(ZipArchiveEntry part)
    {
        using var xml = XmlReader.Create(part.Open(), PlainXml.Settings);
        var errorCells = new Dictionary<(int, int), string>();
        var (row, last, cell, failed, formulaLacksValue) = (0, 0, "", false, false);
        while (xml.Read())
        {
            if (xml.Depth > PlainXml.MaxDepth)
                throw new XmlException("Too deep.");
            // Drop-down lists after the cell data have formulas too, which belong to no cell.
            if (xml is { NodeType: XmlNodeType.EndElement, LocalName: "sheetData" })
            {
                Close();
                (row, cell, failed) = (0, "", false);
            }
            if (xml.NodeType != XmlNodeType.Element)
                continue;
            if (xml.LocalName == "row")
                row = int.TryParse(xml.GetAttribute("r"), out var named) ? Math.Max(named, row + 1) : row + 1;
            if (xml.LocalName is "f" or "v" or "is")
                last = Math.Max(last, row);
            if (xml.LocalName == "c")
            {
                Close();
                (cell, failed) = (xml.GetAttribute("r") ?? "", xml.GetAttribute("t") == "e");
            }
            if (xml.LocalName is "c" or "f" or "v")
                formulaLacksValue = xml.LocalName == "f";
            if (failed && xml.LocalName == "v" && ParseCellName(cell) is { } place)
                errorCells[place] = xml.ReadString();
        }
        Close();
        return new(last, errorCells);

        void Close()
        {
            if (formulaLacksValue && ParseCellName(cell) is { } place)
                errorCells[place] = SheetText.Uncomputed;
        }
    }

    // The sheets by their names, with the parts of the file that hold them.
    private static IEnumerable<(string Name, ZipArchiveEntry Part)> ListSheetParts(ZipArchive zip)
    {
        if (zip.GetEntry("xl/workbook.xml") is not { } book || zip.GetEntry("xl/_rels/workbook.xml.rels") is not { } links)
            yield break;
        var targets = Load(links).Root!.Elements().ToDictionary(link => (string?)link.Attribute("Id") ?? "", link => (string?)link.Attribute("Target") ?? "");
        foreach (var sheet in Load(book).Descendants().Where(element => element.Name.LocalName == "sheet"))
        {
            var id = sheet.Attributes().FirstOrDefault(a => a.Name.LocalName == "id" && a.Name.NamespaceName.Length > 0)?.Value ?? "";
            var target = targets.GetValueOrDefault(id, "").TrimStart('/');
            if (zip.GetEntry(target.StartsWith("xl/", StringComparison.Ordinal) ? target : "xl/" + target) is { } part)
                yield return ((string?)sheet.Attribute("name") ?? "", part);
        }
    }

    private static XDocument Load(ZipArchiveEntry entry)
    {
        PlainXml.Validate(XmlReader.Create(entry.Open(), PlainXml.Settings));
        using var xml = XmlReader.Create(entry.Open(), PlainXml.Settings);
        return XDocument.Load(xml);
    }

    private static (int Row, int Column)? ParseCellName(string name)
    {
        var letters = name.TakeWhile(char.IsAsciiLetterUpper).ToList();
        return letters.Count is > 0 and < 4 && int.TryParse(name.AsSpan(letters.Count), out var row)
            ? (row - 1, letters.Aggregate(0, (column, letter) => column * 26 + (letter - 'A' + 1)) - 1)
            : null;
    }
}
