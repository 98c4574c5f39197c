using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Imports;

/// <summary>One column of an uploaded table and what it stands for.</summary>
/// <param name="At">Column of the file, from 0.</param>
/// <param name="Title">Its heading.</param>
/// <param name="Column">Column of the template; null when it is not read.</param>
/// <param name="How">same, ticked, known, remembered, similar, alike, chosen; skipped or null when it is not read.</param>
internal sealed record Heading(int At, string Title, string? Column, string? How)
{
    /// <summary>The heading is one of the words that its column takes, and a sign below it chooses that word: 水环境 √ for 名录类别.</summary>
    public bool IsTicked => How == "ticked";

    /// <summary>The column is not read, and neither a person nor the import kind has declared it unneeded.</summary>
    public bool IsOpen => Column is null && How is null;

    /// <summary>The unit that a person chose for its bare figures.</summary>
    public string? Unit { get; init; }

    /// <summary>B列“厂名”.</summary>
    public string Place => $"{ToLetters(At)}列“{Title}”";

    /// <summary>A, B, … Z, AA as an office program names columns.</summary>
    public static string ToLetters(int at) => at < 26 ? ((char)('A' + at)).ToString() : ToLetters(at / 26 - 1) + (char)('A' + at % 26);
}

/// <summary>A person's choice: which column of the file is which column of the template.</summary>
/// <param name="At">Column of the file, from 0.</param>
/// <param name="Column">Column of the template; null to leave it unread.</param>
/// <param name="Unit">The unit of the column's figures, if the file names none.</param>
/// <param name="Skip">The person has said that the rows mean the same without it.</param>
internal sealed record HeadingChoice(int At, string? Column, string? Unit = null, bool Skip = false);

/// <summary>Finds the row of headings in a table and what its headings stand for.</summary>
internal static class Headings
{
    private const int MaxHeadingRow = 10;

    /// <summary>Heading of the column that explains the faults in the rows handed back.</summary>
    public const string FaultsHeading = "错误原因";

    /// <summary>The row of headings: the named one, else the one with most known headings, else the first that looks like headings. Where one heading stands
    /// over several, the lower ones count. A row of units belongs to the headings above it.</summary>
    public static SheetRow? Row(
        IReadOnlyList<SheetRow> table,
        IReadOnlyList<TemplateColumn> columns,
        IReadOnlyDictionary<string, string> remembered,
        int? number = null
    )
    {
        var firstRows = new List<SheetRow>();
        foreach (var row in table.Take(MaxHeadingRow))
            if (firstRows is [.., var above] && MergeUnitRow(above, row) is { } both)
                (firstRows[^1], number) = (both, number == above.Number ? both.Number : number);
            else
                firstRows.Add(row);
        var candidates = new List<(SheetRow Row, int Fit)>();
        for (var at = 0; at < firstRows.Count; at++)
        {
            var (row, below) = (firstRows[at], at + 1 < firstRows.Count ? firstRows[at + 1] : null);
            // A title joined with the upper of two heading rows would be mistaken for the complete headings.
            if (below is null || (at + 2 < firstRows.Count && !IsSplit(row, below) && IsSplit(below, firstRows[at + 2])))
                candidates.Add((row, ScoreRow(row, columns, remembered)));
            else if (IsSplit(row, below))
            {
                var joined = Join(row, below, NamesColumn, AcceptsUnit);
                candidates.Add((joined, Math.Max(ScoreRow(row, columns, remembered), ScoreRow(joined, columns, remembered))));
            }
            else
                candidates.AddRange([
                    (row, ScoreRow(row, columns, remembered)),
                    (Join(row, below, _ => true), ScoreRow(Join(row, below, _ => true), columns, remembered)),
                ]);
        }
        // With three or four heading rows, the lowest must not be mistaken for a data row.
        for (var last = 2; last < Math.Min(MaxHeadingRow, table.Count); last++)
            if (HeadingLevels.FindRowsEndingAt(table, last) is { Count: > 2 } rows && IsSplit(rows[^2], rows[^1]))
            {
                var joined = JoinLevels(rows, NamesColumn, AcceptsUnit);
                var fit = ScoreRow(joined, columns, remembered);
                if (!candidates.Exists(other => other.Row.Number == joined.Number && other.Fit >= fit))
                    candidates.Insert(0, (joined, fit));
            }
        // The page names the row that was found, and must get the headings that it showed.
        if (number is { } namedRow)
            return candidates.Where(candidate => candidate.Row.Number == namedRow).OrderByDescending(candidate => candidate.Fit).FirstOrDefault().Row
                ?? firstRows.Find(row => row.Number == namedRow);
        var best = candidates.Count == 0 ? null : candidates.MaxBy(candidate => candidate.Fit).Row;
        return best is not null && ScoreRow(best, columns, remembered) > 0 ? best : firstRows.Find(row => row.Cells.Count(cell => cell.Length > 0) > 1);

        string? ColumnOf(string heading) => remembered.GetValueOrDefault(Normalise(heading)) ?? HeadingMatcher.FindByName(Normalise(heading), columns);

        bool NamesColumn(string heading) => ColumnOf(heading) is not null || columns.Any(column => IsTickHeading(column, Normalise(heading)));

        // 检测结果（mg/L） also stands over pH and temperature. A concentration keeps even a unit that its column may refuse.
        bool AcceptsUnit(string heading, string unit) =>
            ColumnOf(heading) is not { } column
            || UnitText.Normalise(Amounts.ExtractUnit(column)) is var own
                && (Amounts.Ratio(UnitText.Normalise(unit), own) ?? Amounts.Ratio(own, "mg/L")) is not null;
    }

    // Each column is named by as few of its lowest headings as say what it is, and by all of them where none do.
    private static SheetRow JoinLevels(IReadOnlyList<SheetRow> rows, Func<string, bool> namesColumn, Func<string, string, bool> acceptsUnit)
    {
        var columns = HeadingLevels.ListByColumn(rows);
        return new(rows[^1].Number, columns.ConvertAll(Title));

        string Title(List<string> levels)
        {
            var unit = levels.Select(Amounts.ExtractUnit).LastOrDefault(one => one.Length > 0) ?? "";
            for (var count = 1; count <= levels.Count; count++)
                if (
                    string.Concat(levels.TakeLast(count)) is var title
                    && namesColumn(title)
                    && columns.Count(other => other.TakeLast(count).SequenceEqual(levels.TakeLast(count))) == 1
                )
                    return unit.Length > 0 && Amounts.ExtractUnit(title).Length == 0 && acceptsUnit(title, unit) ? $"{title}（{unit}）" : title;
            return string.Concat(levels);
        }
    }

    // One heading over several others, none of them a value, while the first column has one heading for both rows.
    private static bool IsSplit(SheetRow upper, SheetRow lower)
    {
        var lowerColumns = Enumerable.Range(0, lower.Cells.Count).Where(at => lower.Cell(at).Length > 0 && lower.Cell(at) != upper.Cell(at)).ToList();
        return lowerColumns.Count > 1
            && lowerColumns[0] > 0
            && lowerColumns.Exists(at => upper.Cell(at).Length == 0 && lowerColumns.Contains(at - 1))
            && (!lowerColumns.Exists(at => IsValue(lower.Cell(at))) || CountsSamples(lowerColumns));

        // 1, 2, 3 below 检测结果 are no values.
        bool CountsSamples(List<int> places) =>
            places.FindAll(at => IsValue(lower.Cell(at))) is [var first, _, ..] figures
            && upper.Cell(first) is var above
            && (above.Contains("结果", StringComparison.Ordinal) || above.Contains('次', StringComparison.Ordinal))
            && figures.Skip(1).All(at => upper.Cell(at).Length == 0)
            && figures.Index().All(each => each.Item == first + each.Index && lower.Cell(each.Item) == FormattableString.Invariant($"{each.Index + 1}"));
    }

    // Null unless the lower row is mostly units, and those stand below no column of units.
    private static SheetRow? MergeUnitRow(SheetRow upper, SheetRow lower)
    {
        var lowerCells = Enumerable
            .Range(0, lower.Cells.Count)
            .Where(at => lower.Cell(at) != upper.Cell(at))
            .ToDictionary(at => at, at => Normalise(lower.Cell(at)).Trim('（', '）', '[', ']'))
            .Where(cell => cell.Value != "单位" && UnitText.Normalise(cell.Value).Length > 0)
            .ToDictionary();
        var units = lowerCells
            .Where(cell => upper.Cell(cell.Key) is { Length: > 0 } heading && !heading.Contains("单位", StringComparison.Ordinal))
            .Where(cell => IsUnit(cell.Value) || cell.Value.Contains('/', StringComparison.Ordinal))
            .ToDictionary();
        var known = units.Values.Count(IsUnit);
        return known > 0 && 2 * known >= lowerCells.Count && !lowerCells.Values.Any(IsValue)
            ? new(lower.Number, [.. upper.Cells.Select((heading, at) => units.TryGetValue(at, out var unit) ? $"{heading}（{unit}）" : heading)])
            : null;
    }

    private static bool IsUnit(string cell) => Amounts.ExtractUnit($"（{cell}）") == cell;

    private static bool IsValue(string cell) => UserInput.ReadNumber(cell).Try(out _, out _) || UserInput.ReadDay(cell).Try(out _, out _);

    /// <summary>How well a row serves as headings: a known title counts more than one that only resembles it.</summary>
    public static int ScoreRow(SheetRow row, IReadOnlyList<TemplateColumn> columns, IReadOnlyDictionary<string, string> remembered)
    {
        var titles = columns.Select(c => c.Title).ToHashSet();
        var cells = row.Cells.Select(Normalise).Distinct().ToList();
        return SheetSeries.CountHeadings(cells, columns)
            + cells.Sum(cell =>
                cell.Length is 0 or > 40 ? 0
                : titles.Contains(cell) || remembered.ContainsKey(cell) ? 3
                : HeadingMatcher.FindByName(cell, columns) is not null ? 1
                : 0
            );
    }

    // A lower heading that says nothing by itself (2025年 below 年产生量), or that stands there several times, needs the upper one before it.
    // Any other takes only the unit of a heading that spans it.
    private static SheetRow Join(SheetRow upper, SheetRow lower, Func<string, bool> namesColumn, Func<string, string, bool>? acceptsUnit = null)
    {
        var (cells, above) = (new List<string>(), "");
        for (var at = 0; at < Math.Max(upper.Cells.Count, lower.Cells.Count); at++)
        {
            var (high, low) = (upper.Cell(at), lower.Cell(at));
            above = high.Length > 0 || low.Length == 0 ? high : above;
            var shared = Amounts.ExtractUnit(low).Length == 0 ? Amounts.ExtractUnit(above) : "";
            var unit = shared.Length > 0 && acceptsUnit?.Invoke(low, shared) == true ? $"（{shared}）" : "";
            cells.Add(
                low.Length == 0 ? high
                : low == high || above.Length == 0 || (namesColumn(low) && lower.Cells.Count(other => other == low) == 1) ? low + unit
                : above + low
            );
        }
        return new(lower.Number, cells);
    }

    /// <summary>Each filled heading with its column: by its own title, else as remembered.</summary>
    public static IReadOnlyList<Heading> MatchColumns(SheetRow head, IReadOnlyList<TemplateColumn> columns, IReadOnlyDictionary<string, string> remembered)
    {
        var titles = columns.Select(c => c.Title).ToHashSet();
        var same = head.Cells.Select(Normalise).Where(titles.Contains).ToHashSet();
        var found = new List<Heading>();
        foreach (var (cell, at) in head.Cells.Select((cell, at) => (Normalise(cell), at)))
        {
            if (IsUnread(cell, columns))
                continue;
            if (titles.Contains(cell))
                found.Add(new(at, cell, cell, "same"));
            else if (columns.FirstOrDefault(column => IsTickHeading(column, cell)) is { } word)
                found.Add(new(at, cell, word.Title, "ticked"));
            else if (remembered.TryGetValue(cell, out var column) && titles.Contains(column) && same.Add(column))
                found.Add(new(at, cell, column, "remembered"));
            else
                found.Add(new(at, cell, Column: null, How: null));
        }
        // A choice remembered from a form with two such columns would mislead in a form that has only the required one.
        var missing = columns.Where(column => column.Required && found.TrueForAll(heading => heading.Column != column.Title)).ToList();
        return
        [
            .. found.Select(heading =>
                heading.How == "remembered" && HeadingMatcher.FindByName(heading.Title, missing) is not null
                    ? heading with
                    {
                        Column = null,
                        How = null,
                    }
                    : heading
            ),
        ];
    }

    /// <summary>Proposals for headings that are not known, for a person to confirm.</summary>
    public static IReadOnlyList<Heading> ProposeColumns(IReadOnlyList<Heading> headings, IReadOnlyList<TemplateColumn> columns)
    {
        var unusedColumns = columns.Where(c => headings.All(h => h.Column != c.Title)).ToList();
        // 氨氮（折算浓度） is not the converted value of every row.
        var named = SheetSeries.Propose(
            Guess(headings, (title, free) => HeadingMatcher.FindByName(title, free) is { } column && !IsOfSeries(title, column) ? column : null, "similar"),
            columns
        );
        var series = new SheetSeries(named, columns);
        var filled = named.SelectMany(heading => SheetLayout.ListAlsoFilled(heading, series).Append(heading.Column)).ToHashSet();
        unusedColumns.RemoveAll(column => filled.Contains(column.Title));
        // Measured value, converted value and amount below one factor: a person must say which of them counts.
        var doubtful = named
            .Where(heading => heading.Column is null)
            .Select(heading => HeadingMatcher.FindSimilar(heading.Title, unusedColumns))
            .GroupBy(column => column)
            .Where(wanted => wanted.Count() > 1)
            .Select(wanted => wanted.Key)
            .ToHashSet();
        unusedColumns.RemoveAll(column => doubtful.Contains(column.Title));
        return Guess(named, HeadingMatcher.FindSimilar, "alike");

        bool IsOfSeries(string title, string column) => columns.First(one => one.Title == column).Series?.ReadHeading(title) is { Values.Count: > 0 };

        // Words that other lists use go first: a heading that only contains another must not take its column.
        List<Heading> Guess(IReadOnlyList<Heading> known, Func<string, IReadOnlyList<TemplateColumn>, string?> guess, string how) =>
            [
                .. known.Select(heading =>
                {
                    if (!heading.IsOpen || guess(heading.Title, unusedColumns) is not { } column)
                        return heading;
                    unusedColumns.RemoveAll(one => one.Title == column);
                    return heading with { Column = column, How = how };
                }),
            ];
    }

    /// <summary>The headings as a person chose them; refused when the choice names what is not there or one column twice.</summary>
    public static Outcome<IReadOnlyList<Heading>> ApplyChoices(SheetRow head, IReadOnlyList<TemplateColumn> columns, IReadOnlyList<HeadingChoice> choices)
    {
        var titles = columns.Select(c => c.Title).ToHashSet();
        var found = new List<Heading>();
        foreach (var (cell, at) in head.Cells.Select((cell, at) => (Normalise(cell), at)))
        {
            if (IsUnread(cell, columns))
                continue;
            var column = choices.FirstOrDefault(c => c.At == at)?.Column;
            if (column is not null && !titles.Contains(column))
                return Refusal.Of("import-mapping", $"第{head.Number}行{Heading.ToLetters(at)}列“{cell}”对应的“{column}”不是模板的列，请重新选择。");
            var unit = choices.FirstOrDefault(c => c.At == at)?.Unit;
            if (unit is not null && !columns.Any(c => c.Title == column && c.Units.Contains(unit)))
                return Refusal.Of("import-mapping", $"{Heading.ToLetters(at)}列“{cell}”不能用所选的单位，请重新选择。");
            found.Add(
                new(
                    at,
                    cell,
                    column,
                    column is null ? (choices.Any(c => c.At == at && c.Skip) ? "skipped" : null)
                        : IsTickHeading(columns.First(c => c.Title == column), cell) ? "ticked"
                        : "chosen"
                )
                {
                    Unit = unit,
                }
            );
        }
        if (choices.FirstOrDefault(c => found.All(h => h.At != c.At)) is { } absent)
            return Refusal.Of("import-mapping", $"第{head.Number}行没有{Heading.ToLetters(Math.Max(0, absent.At))}列，请重新选择。");
        return CheckDuplicates(found, head, columns) is { } why ? why : found;
    }

    /// <summary>Refuses two headings that stand for the same column and cannot be told apart; null when there are none.</summary>
    public static Refusal? CheckDuplicates(IReadOnlyList<Heading> headings, SheetRow head, IReadOnlyList<TemplateColumn> columns) =>
        new SheetSeries(headings, columns) is var series
        && headings.Where(h => h.Column is not null && !h.IsTicked).GroupBy(h => (h.Column, series.GetKey(h.At))).FirstOrDefault(group => group.Count() > 1)
            is { } duplicates
            ? Refusal.Of(
                "import-columns",
                $"第{head.Number}行的列重复：{duplicates.Key.Column}（{string.Join('、', duplicates.Select(h => h.Place))}）。请删除多余的列，或设为不读取。"
            )
            : null;

    private static bool IsTickHeading(TemplateColumn column, string heading) => column.Offers.Contains(heading) || column.Ticked.Contains(heading);

    // A platform's receipt has a column of faults too, and there that column must be read.
    internal static bool IsUnread(string heading, IReadOnlyList<TemplateColumn> columns) =>
        heading.Length == 0 || (heading == FaultsHeading && !columns.Any(column => column.Also.Contains(FaultsHeading)));

    // People add marks, blanks and line breaks to headings.
    internal static string Normalise(string heading) =>
        heading
            .Replace("*", "", StringComparison.Ordinal)
            .Replace("\n", "", StringComparison.Ordinal)
            .Replace("\r", "", StringComparison.Ordinal)
            .Replace(" ", "", StringComparison.Ordinal)
            .Replace("　", "", StringComparison.Ordinal)
            .Replace("(", "（", StringComparison.Ordinal)
            .Replace(")", "）", StringComparison.Ordinal)
            .Trim();
}
