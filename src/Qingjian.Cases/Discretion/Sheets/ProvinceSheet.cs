namespace Qingjian.Cases.Discretion.Sheets;

/// <summary>A row with its place in the file and its cells without the blanks and line breaks of a printed page.</summary>
internal sealed partial record SheetLine(string Place, IReadOnlyList<string> Cells)
{
    [GeneratedRegex(@"(?<![A-Za-z])\s+|\s+(?![A-Za-z])")]
    private static partial Regex Blanks { get; }

    /// <summary>Its first cell that holds anything.</summary>
    public string First => Cells.First(cell => cell.Length > 0);

    public string Cell(int column) => column >= 0 && column < Cells.Count ? Cells[column] : "";

    /// <summary>The first column whose cell has one of these words; -1 for none.</summary>
    public int Column(params string[] words) => Cells.ToList().FindIndex(cell => cell.Length < 40 && words.Any(cell.Contains));

    /// <summary>The rows of a worksheet but for page numbers.</summary>
    public static IEnumerable<SheetLine> Of(SheetTable sheet) =>
        sheet
            .Rows.Select(row => new SheetLine(
                sheet.Name.Length > 0 ? $"工作表“{sheet.Name}”第{row.Number}行" : $"第{row.Number}行",
                [.. row.Cells.Select(cell => Blanks.Replace(Typed.Text(cell), ""))]
            ))
            .Where(line => !string.Concat(line.Cells).Trim('-', '—').All(char.IsAsciiDigit));
}

/// <summary>One sheet of a province's table as it is printed: its number, the articles, the grid of circumstances, and the remark below.</summary>
internal sealed partial class ProvinceSheet(string name, string place)
{
    private string? open;
    private bool ended;

    // A worksheet that has nothing of a sheet, and is named as unread.
    private bool strange;

    [GeneratedRegex(@"^§(?<number>[0-9]+(\.[0-9]+)*)(裁量标准|裁量基准)?$")]
    private static partial Regex Number { get; }

    [GeneratedRegex("^([一二三四五六七八九十百]+、|第[一二三四五六七八九十]+[章节])")]
    private static partial Regex Heading { get; }

    /// <summary>§2.3, else the name of its worksheet.</summary>
    public string Name { get; } = name;

    /// <summary>Where it begins.</summary>
    public string Place { get; } = place;

    public string Duty { get; private set; } = "";
    public string Penalty { get; private set; } = "";
    public string Remark { get; private set; } = "";

    /// <summary>The headings of the grid; null where there are none.</summary>
    public SheetLine? Head { get; private set; }
    public List<SheetLine> Grid { get; } = [];

    /// <summary>The sheets of a workbook. A sheet may have a worksheet to itself, share one with others, or run on over several, as pages do.</summary>
    public static List<ProvinceSheet> Split(IEnumerable<SheetTable> worksheets)
    {
        var sheets = new List<ProvinceSheet>();
        foreach (var worksheet in worksheets)
        {
            var lines = SheetLine.Of(worksheet).ToList();
            var goesOn = sheets.LastOrDefault() is { Head: { } head, Remark: "" } && lines.Exists(line => line.Cells.Count >= head.Cells.Count);
            if (lines.Count > 0 && !goesOn && !lines.Exists(line => LabelOf(line) is not null || IsHead(line) || Number.IsMatch(line.First)))
                sheets.Add(new(worksheet.Name, lines[0].Place) { strange = true });
            foreach (var line in lines)
            {
                var last = sheets.LastOrDefault();
                if (Number.Match(line.First) is { Success: true } number)
                    sheets.Add(new($"§{number.Groups["number"].Value}", line.Place));
                else if (LabelOf(line) is "duty" or "penalty" ? last is not { Head: null, strange: false } : IsHead(line) && last?.Holds(line) != true)
                    sheets.Add(new(last?.Name == worksheet.Name ? "" : worksheet.Name, line.Place));
                sheets.LastOrDefault()?.Take(line);
            }
        }
        // A table of contents has numbers and nothing under them.
        return sheets.TrueForAll(sheet => sheet.strange) ? [] : sheets.FindAll(sheet => sheet.strange || sheet.Head is not null || sheet.Penalty.Length > 0);
    }

    private static bool IsHead(SheetLine line) =>
        line.Cells.Count(cell => cell.Length > 0) > 1 && (line.First == "违法行为" || line.Cells.Any(cell => cell is "裁量要素" or "裁量因素"));

    // Headings are its own while it has none, where they go on in a second row, and where a further page repeats them.
    private bool Holds(SheetLine headings) =>
        Head is null ? !strange : !ended && Remark.Length == 0 && (Grid.TrueForAll(IsHead) || headings.Cells.SequenceEqual(Head.Cells));

    private static string? LabelOf(SheetLine line) =>
        line.First.TrimEnd('：', ':') switch
        {
            "违反条款" or "违反依据" or "违法依据" => "duty",
            "处罚依据" or "处罚条款" => "penalty",
            "备注" or "注" => "remark",
            _ => null,
        };

    private void Take(SheetLine line)
    {
        var (label, alone) = (LabelOf(line), line.Cells.Count(cell => cell.Length > 0) == 1);
        ended |= alone && Head is not null && Heading.IsMatch(line.First);
        if (ended)
            return;
        if (label is null && Head is null && IsHead(line))
            (Head, open) = (line, null);
        else if ((open = label ?? open) is not null)
            Write(string.Concat(line.Cells.Where(cell => cell.Length > 0).Skip(label is null ? 0 : 1)));
        else if (Head is not null && !line.Cells.SequenceEqual(Head.Cells))
            Grid.Add(line);
    }

    // A cell that is merged over several rows comes with each of them.
    private void Write(string text)
    {
        if (open == "duty")
            Duty = Joined(Duty);
        else if (open == "penalty")
            Penalty = Joined(Penalty);
        else
            Remark = Joined(Remark);

        string Joined(string before) => before.EndsWith(text, StringComparison.Ordinal) || before.Length > 10_000 ? before : before + text;
    }
}
