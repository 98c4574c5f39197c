namespace Qingjian.Platform.Sheets;

/// <summary>Cuts text into rows (RFC 4180; any line end). The sign between cells is the one the first lines use most: comma, tab or semicolon.</summary>
internal static class CsvRows
{
    private const int FirstLines = 20;

    /// <summary>Rows that are not empty, at most one more than <paramref name="most"/>; refused for an open quotation mark or an overlong cell.</summary>
    public static Outcome<List<SheetRow>> Read(string text, int most)
    {
        var between = Between(text);
        var rows = new List<SheetRow>();
        var cells = new List<string>();
        var cell = new StringBuilder();
        var (line, start, quoted) = (1, 1, 0);
        for (var at = 0; at < text.Length && rows.Count <= most; at++)
        {
            var c = text[at];
            var ends = c == '\n' || (c == '\r' && (at + 1 == text.Length || text[at + 1] != '\n'));
            if (ends)
                line++;
            if (quoted > 0)
            {
                if (c != '"')
                    cell.Append(c);
                else if (at + 1 < text.Length && text[at + 1] == '"')
                {
                    cell.Append('"');
                    at++;
                }
                else
                    quoted = 0;
            }
            else if (c == '"' && cell.Length == 0)
                quoted = start;
            else if (c == between)
                Take();
            else if (ends)
            {
                Take();
                Close();
            }
            else if (c != '\r')
                cell.Append(c);
            if (cell.Length > SheetReader.LongestCell)
                return SheetReader.CellTooLong($"第{start}行");
        }
        if (quoted > 0)
            return Refusal.Of("sheet-quotation", $"第{quoted}行的引号没有成对，后面的内容会读错。请用Excel或WPS打开，另存为xlsx后再上传。");
        if (cell.Length > 0 || cells.Count > 0)
        {
            Take();
            Close();
        }
        return rows;

        void Take()
        {
            if (cells.Count < SheetReader.MostColumns)
                cells.Add(SheetText.Read(cell.ToString()));
            cell.Clear();
        }

        void Close()
        {
            var row = new SheetRow(start, cells);
            if (!row.IsEmpty && !(rows.Count == 0 && cells is [var told] && told.StartsWith("sep=", StringComparison.OrdinalIgnoreCase)))
                rows.Add(row);
            (cells, start) = ([], line);
        }
    }

    private static char Between(string text)
    {
        var counts = new Dictionary<char, int>
        {
            [','] = 0,
            ['\t'] = 0,
            [';'] = 0,
        };
        var (lines, quoted) = (0, false);
        foreach (var c in text)
        {
            if (c == '"')
                quoted = !quoted;
            else if (!quoted && counts.TryGetValue(c, out var count))
                counts[c] = count + 1;
            else if (c is '\n' or '\r' && ++lines > FirstLines)
                break;
        }
        return counts.MaxBy(pair => pair.Value).Key;
    }
}
