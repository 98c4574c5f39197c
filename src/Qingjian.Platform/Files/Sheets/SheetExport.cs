using CsvHelper;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Files.Sheets;

/// <summary>Exports a list as xlsx or csv: title row, scope, maker and date, then headings and rows.</summary>
public static class SheetExport
{
    // Characters. A wider sheet would be printed at less than half its size.
    private const int WidestOnOnePage = 260;

    // A reader could take these characters for the separator.
    private static readonly CsvWriterOptions CsvOptions = new() { WriteByteOrderMark = true, ShouldQuote = (text, _, _, _) => text.ContainsAny(";\t|") };

    /// <summary>Writes the rows into a temporary file and answers with it.</summary>
    /// <param name="format"><c>csv</c>, or anything else for xlsx.</param>
    /// <param name="head">The title and note above the table.</param>
    /// <param name="columns">Columns in order.</param>
    /// <param name="rows">Rows, read as they are written.</param>
    public static FileStreamHttpResult Answer<T>(string? format, SheetHead head, IReadOnlyList<SheetColumn<T>> columns, IEnumerable<T> rows)
    {
        ArgumentNullException.ThrowIfNull(head);
        var csv = string.Equals(format, "csv", StringComparison.OrdinalIgnoreCase);
        var file = TemporaryFile.Open();
        try
        {
            if (csv)
                WriteCsv(file, columns, rows);
            else
                WriteXlsx(file, head, columns, rows);
            file.Position = 0;
            var day = head.MadeAt.ToOffset(BeijingTime.Offset).ToString("yyyyMMdd-HHmm", CultureInfo.InvariantCulture);
            return TypedResults.File(file, csv ? "text/csv; charset=utf-8" : XlsxBook.MediaType, $"{head.Title}-{day}.{(csv ? "csv" : "xlsx")}");
        }
        catch
        {
            file.Dispose();
            throw;
        }
    }

    /// <summary>Writes xlsx.</summary>
    public static void WriteXlsx<T>(Stream target, SheetHead head, IReadOnlyList<SheetColumn<T>> columns, IEnumerable<T> rows)
    {
        ArgumentNullException.ThrowIfNull(head);
        ArgumentNullException.ThrowIfNull(columns);
        using var book = new XlsxBook(target);
        book.Add(
            new SheetPlan("Sheet1", [.. columns.Select(c => c.Width)])
            {
                FrozenRows = 3,
                FrozenColumns = 1,
                FilterRow = 3,
                WideRows = [1, 2],
                OnePageWide = columns.Sum(c => c.Width) <= WidestOnOnePage,
            },
            Lines()
        );

        IEnumerable<IReadOnlyList<SheetCell>> Lines()
        {
            yield return [new(head.Title, CellLook.Title)];
            yield return [new(head.Line, CellLook.Note)];
            yield return [.. columns.Select(c => new SheetCell(c.Title, CellLook.Head))];
            var cells = new SheetCell[columns.Count];
            foreach (var row in rows)
            {
                for (var at = 0; at < cells.Length; at++)
                    cells[at] = new(columns[at].Value(row));
                yield return cells;
            }
        }
    }

    /// <summary>Writes csv for machines and office programs alike: headings and rows only, UTF-8 with BOM, CRLF (RFC 4180).</summary>
    public static void WriteCsv<T>(Stream target, IReadOnlyList<SheetColumn<T>> columns, IEnumerable<T> rows)
    {
        ArgumentNullException.ThrowIfNull(columns);
        ArgumentNullException.ThrowIfNull(rows);
        using var csv = CsvWriter.Create(target, CsvOptions, leaveOpen: true);
        csv.WriteRecord(columns.Select(c => FormatCell(c.Title)).ToArray());
        foreach (var row in rows)
            csv.WriteRecord(columns.Select(c => FormatCell(c.Value(row))).ToArray());
    }

    private static string FormatCell(object? value) =>
        value switch
        {
            null => "",
            bool yes => yes ? "是" : "否",
            DateOnly day => day.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture),
            DateTimeOffset at => at.ToOffset(BeijingTime.Offset).ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture),
            string text => SheetText.ToCsvText(text),
            _ => Convert.ToString(value, CultureInfo.InvariantCulture) ?? "",
        };
}
