namespace Qingjian.Platform.Files.Sheets;

/// <summary>Builds one table of a web page as its tags are read. An unclosed element ends where the next of its kind begins, as in a browser.</summary>
internal sealed class HtmlTable(SheetBudget budget)
{
    private readonly List<SheetRow> rows = [];
    private readonly List<string> cells = [];
    private readonly StringBuilder text = new();

    // Cells that span several rows, by column: the text applies to every row up to the last.
    private readonly Dictionary<int, (string Text, int Last)> rowSpans = [];
    private (int Across, int Down)? cell;
    private int rowNumber;
    private bool inRow;

    public bool InCell => cell is not null;

    public void BeginRow()
    {
        EndRow();
        (inRow, rowNumber) = (true, rowNumber + 1);
    }

    public void BeginCell(int across, int down)
    {
        EndCell();
        if (!inRow)
            BeginRow();
        cell = (across, down);
    }

    public void Write(string letters)
    {
        if (!InCell)
            return;
        foreach (var letter in letters)
            if (!char.IsWhiteSpace(letter))
                text.Append(letter);
            else if (text.Length > 0 && text[^1] != ' ')
                text.Append(' ');
    }

    public void EndCell()
    {
        if (cell is not var (across, down))
            return;
        FillRowSpans();
        if (cells.Count < SheetReader.MaxColumns)
        {
            var cellText = SheetText.Read(budget.CountText(text.ToString()));
            if (down > 1)
                rowSpans[cells.Count] = (cellText, rowNumber + down - 1);
            cells.Add(cellText);
            for (; across > 1 && cells.Count < SheetReader.MaxColumns; across--)
            {
                if (down > 1)
                    rowSpans[cells.Count] = ("", rowNumber + down - 1);
                cells.Add("");
            }
        }
        cell = null;
        text.Clear();
    }

    public void EndRow()
    {
        EndCell();
        if (!inRow)
            return;
        FillRowSpans();
        budget.CountCells(cells.Count);
        if (rows.Count <= SheetReader.MaxLines && cells.Exists(static each => each.Length > 0))
            rows.Add(new(rowNumber, [.. cells]));
        cells.Clear();
        inRow = false;
    }

    /// <summary>The rows that hold anything.</summary>
    public List<SheetRow> End()
    {
        EndRow();
        return rows;
    }

    private void FillRowSpans()
    {
        while (rowSpans.TryGetValue(cells.Count, out var above) && above.Last >= rowNumber)
            cells.Add(budget.CountText(above.Text));
    }
}
