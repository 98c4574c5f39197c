namespace Qingjian.Cases.Discretion.Sheets;

/// <summary>A row with its place in the file and its cells without the blanks and line breaks of a printed page.</summary>
internal sealed partial record SheetLine(string Place, IReadOnlyList<string> Cells)
{
    [GeneratedRegex(@"(?<![A-Za-z])\s+|\s+(?![A-Za-z])")]
    private static partial Regex BlankPattern { get; }

    /// <summary>The row's first non-empty cell.</summary>
    public string First => Cells.First(cell => cell.Length > 0);

    public string Cell(int column) => column >= 0 && column < Cells.Count ? Cells[column] : "";

    /// <summary>The first column whose cell has one of these words; -1 for none.</summary>
    public int FindColumn(params string[] words) => Cells.ToList().FindIndex(cell => cell.Length < 40 && words.Any(cell.Contains));

    /// <summary>Joins the distinct non-empty cells into one text.</summary>
    public static string JoinCells(IEnumerable<string?> cells) => string.Join('，', cells.Where(cell => cell is not (null or "" or "/")).Distinct());

    /// <summary>The rows of a worksheet, except page numbers.</summary>
    public static IEnumerable<SheetLine> Of(SheetTable sheet) =>
        sheet
            .Rows.Select(row => new SheetLine(
                sheet.Name.Length > 0 ? $"工作表“{sheet.Name}”第{row.Number}行" : $"第{row.Number}行",
                [.. row.Cells.Select(cell => BlankPattern.Replace(UserInput.Text(cell), ""))]
            ))
            .Where(line => !string.Concat(line.Cells).Trim('-', '—').All(char.IsAsciiDigit) || line.Cells.Count(cell => cell is [>= '1' and <= '9']) > 2);
}

/// <summary>One sheet of a province's table as it is printed: its number, the articles, the grid of circumstances, and the remark below.</summary>
internal sealed partial class ProvinceSheet(string name, string place)
{
    private const int MaxTitles = 4;

    private string? openLabel;
    private bool hasEnded;

    // Whether this is a worksheet that contains no recognisable sheet and is reported as unread.
    private bool isUnrecognised;

    [GeneratedRegex(@"^§(?<number>[0-9]+(\.[0-9]+)*)(裁量标准|裁量基准)?$")]
    private static partial Regex SheetNumberPattern { get; }

    [GeneratedRegex("^([一二三四五六七八九十百]+、|第[一二三四五六七八九十]+[章节])")]
    private static partial Regex HeadingPattern { get; }

    [GeneratedRegex("^(?<label>违反条款|违反依据|违法依据|处罚依据|处罚条款|法律依据|适用条款|备注|注|说明)(?:[：:]|$)")]
    private static partial Regex Label { get; }

    /// <summary>§2.3, else the name of its worksheet.</summary>
    public string Name { get; } = name;

    /// <summary>Where it begins.</summary>
    public string Place { get; } = place;

    /// <summary>For a sheet that begins with its headings, the lines above them. The last line is the sheet's title.</summary>
    public IReadOnlyList<string> Titles { get; private init; } = [];

    public string Duty { get; private set; } = "";
    public string Penalty { get; private set; } = "";
    public string Remark { get; private set; } = "";

    /// <summary>The headings of the grid; null where there are none.</summary>
    public SheetLine? Head { get; private set; }
    public List<SheetLine> Grid { get; } = [];

    /// <summary>The sheets of a workbook. A sheet may have a worksheet to itself, share one with others, or run on over several, as pages do.</summary>
    /// <param name="worksheets">Those that are neither registers nor lists.</param>
    /// <param name="besideOthers">Whether the workbook has other tables, in which case a worksheet without a sheet is reported even if none of these worksheets
    /// has one.</param>
    public static List<ProvinceSheet> Split(IEnumerable<SheetTable> worksheets, bool besideOthers)
    {
        var sheets = new List<ProvinceSheet>();
        foreach (var worksheet in worksheets)
        {
            var lines = SheetLine.Of(worksheet).ToList();
            var continuesSheet = sheets.LastOrDefault() is { Head: { } head, Remark: "" } && lines.Exists(line => line.Cells.Count >= head.Cells.Count);
            if (lines.Count > 0 && !continuesSheet && !lines.Exists(line => LabelOf(line) is not null || CanBeginSheet(line)))
                sheets.Add(new(worksheet.Name, lines[0].Place) { isUnrecognised = true });
            for (var at = 0; at < lines.Count; at++)
            {
                var last = sheets.LastOrDefault();
                var titles = TitlesAt(lines, at, last);
                var line = lines[at += titles.Count];
                if (SheetNumberPattern.Match(line.First) is { Success: true } number)
                    sheets.Add(new($"§{number.Groups["number"].Value}", line.Place));
                else if (
                    LabelOf(line) is "duty" or "penalty"
                        ? last is not { Head: null, isUnrecognised: false }
                        : IsHead(line) && (titles.Count > 0 || last?.OwnsHeadings(line) != true)
                )
                    sheets.Add(new(last?.Name == worksheet.Name ? "" : worksheet.Name, line.Place) { Titles = titles });
                sheets.LastOrDefault()?.AddLine(line);
            }
        }
        // A table of contents has numbers and nothing under them.
        return !besideOthers && sheets.TrueForAll(sheet => sheet.isUnrecognised)
            ? []
            : sheets.FindAll(sheet => sheet.isUnrecognised || sheet.Head is not null || sheet.Penalty.Length > 0);
    }

    /// <summary>An item of a register whose rows have weights or grades, without the cells that are no part of its grid.</summary>
    public static ProvinceSheet Of(RegisterItem item)
    {
        var head = item.Head;
        int[] nonGridColumns = [head.Number, head.Act, head.Basis, head.Duty, head.Remark];
        var sheet = new ProvinceSheet(item.Clause, item.Lines[0].Place)
        {
            Titles = [item.Act],
            Duty = item.JoinColumn(head.Duty),
            Penalty = item.BasisOf(item.JoinColumn(head.Basis)),
            Remark = item.JoinColumn(head.Remark) + item.Below,
            Head = head.Line,
        };
        sheet.Grid.AddRange(
            item.Lines.Select(line => line with { Cells = [.. line.Cells.Select((cell, column) => nonGridColumns.Contains(column) ? "" : cell)] })
        );
        return sheet;
    }

    /// <summary>Whether a sheet may begin with this line.</summary>
    public static bool CanBeginSheet(SheetLine line) => LabelOf(line) is "duty" or "penalty" || IsHead(line) || SheetNumberPattern.IsMatch(line.First);

    /// <summary>Whether a text is the heading of a part of the province's document.</summary>
    public static bool IsHeading(string text) => HeadingPattern.IsMatch(text);

    /// <summary>Returns duty, penalty or remark if a line begins with such a label in its own cell or before a colon.</summary>
    public static string? LabelOf(SheetLine line) =>
        Label.Match(line.First).Groups["label"].Value switch
        {
            "" => null,
            "违反条款" or "违反依据" or "违法依据" => "duty",
            "备注" or "注" or "说明" => "remark",
            _ => "penalty",
        };

    /// <summary>The text of a line without its label.</summary>
    public static string StripLabel(SheetLine line) => string.Concat(line.Cells)[Label.Match(line.First).Length..];

    // Finds the single-cell lines above the headings of a new sheet. Within a worksheet, a sentence still belongs to the remark above it.
    private static List<string> TitlesAt(List<SheetLine> lines, int at, ProvinceSheet? last)
    {
        var titles = lines
            .Skip(at)
            .Take(MaxTitles)
            .TakeWhile(line => line.First == string.Concat(line.Cells) && LabelOf(line) is null && !SheetNumberPattern.IsMatch(line.First))
            .Select(line => line.First)
            .TakeWhile(text => at == 0 || text.AsSpan().IndexOfAny("。=＝×") < 0)
            .ToList();
        return
            lines.ElementAtOrDefault(at + titles.Count) is { } next
            && IsHead(next)
            && (last?.OwnsHeadings(next) != true || (titles.Count > 0 && last.Titles.Count > 0 && !titles.SequenceEqual(last.Titles)))
            ? titles
            : [];
    }

    private static bool IsHead(SheetLine line) =>
        line.Cells.Count(cell => cell.Length > 0) > 1 && (line.First == "违法行为" || line.Cells.Any(cell => cell is "裁量要素" or "裁量因素"));

    // Headings belong to this sheet if it has none yet, if they continue in a second row, or if a later page repeats them.
    private bool OwnsHeadings(SheetLine headings) =>
        Head is null ? !isUnrecognised : !hasEnded && Remark.Length == 0 && (Grid.TrueForAll(IsHead) || headings.Cells.SequenceEqual(Head.Cells));

    private void AddLine(SheetLine line)
    {
        var (label, isSingleCell) = (LabelOf(line), line.Cells.Count(cell => cell.Length > 0) == 1);
        hasEnded |= isSingleCell && Head is not null && HeadingPattern.IsMatch(line.First);
        if (hasEnded)
            return;
        if (label is null && Head is null && IsHead(line))
            (Head, openLabel) = (line, null);
        else if ((openLabel = label ?? openLabel) is not null)
            AppendText(StripLabel(line));
        else if (Head is not null && !line.Cells.SequenceEqual(Head.Cells))
            Grid.Add(line);
    }

    // A cell that is merged over several rows is repeated in each of them, so repeated text is skipped.
    private void AppendText(string text)
    {
        if (openLabel == "duty")
            Duty = AppendTo(Duty);
        else if (openLabel == "penalty")
            Penalty = AppendTo(Penalty);
        else
            Remark = AppendTo(Remark);

        string AppendTo(string before) => before.EndsWith(text, StringComparison.Ordinal) || before.Length > 10_000 ? before : before + text;
    }
}
