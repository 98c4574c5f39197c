using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Imports;

/// <summary>Headings that span several rows, where a merged cell applies to all columns below it.</summary>
internal static partial class HeadingLevels
{
    /// <summary>Most rows of headings.</summary>
    public const int MaxLevels = 4;

    /// <summary>The heading rows that end with the given row of a table: that row, and the rows above it that belong to it.</summary>
    public static List<SheetRow> FindRowsEndingAt(IReadOnlyList<SheetRow> table, int last)
    {
        var first = last;
        while (first > 0 && last - first + 1 < MaxLevels && IsHeadingAbove(table[first - 1], table[first]))
            first--;
        return [.. table.Skip(first).Take(last - first + 1)];
    }

    /// <summary>For each column its headings from the top down. A unit that stands alone is put behind the heading above it.</summary>
    public static List<List<string>> ListByColumn(IReadOnlyList<SheetRow> rows)
    {
        var width = rows.Max(row => row.Cells.Count);
        var grid = rows.Select(row => Enumerable.Range(0, width).Select(at => Headings.Normalise(row.Cell(at))).ToArray()).ToList();
        for (var level = 0; level < grid.Count - 1; level++)
        for (var at = 1; at < width; at++)
        {
            var (left, below) = (grid[level][at - 1], grid.Skip(level + 1).ToList());
            // A heading reaches to the right while its own heading does, unless it also fills the rows below it.
            if (
                grid[level][at].Length == 0
                && below.Exists(row => row[at].Length > 0)
                && below.Exists(row => row[at - 1].Length > 0 && row[at - 1] != left)
                && (level == 0 || grid[level - 1][at] == grid[level - 1][at - 1])
            )
                grid[level][at] = left;
        }
        return [.. Enumerable.Range(0, width).Select(at => AttachUnits(grid.Select(row => row[at]).Where(cell => cell.Length > 0).Distinct()))];
    }

    /// <summary>Whether a cell is a figure, a day or a time, which no heading is.</summary>
    public static bool IsValue(string cell) => Figures().IsMatch(UserInput.ToHalfWidth(cell));

    private static List<string> AttachUnits(IEnumerable<string> headings)
    {
        var levels = new List<string>();
        foreach (var heading in headings)
            if (heading.Trim('（', '）', '[', ']') is var bare && levels.Count > 0 && Amounts.ExtractUnit($"（{bare}）") == bare)
                levels[^1] += $"（{bare}）";
            else
                levels.Add(heading);
        return levels;
    }

    // A title fills one cell, and facts have colons. The first column has one heading for both rows.
    private static bool IsHeadingAbove(SheetRow upper, SheetRow lower)
    {
        var first = lower.Cell(0);
        return upper.Cells.Count(cell => cell.Length > 0) > 1
            && !upper.Cells.Any(cell => IsValue(cell) || Label().IsMatch(cell))
            && (first.Length == 0 || upper.Cell(0).Length == 0 || first == upper.Cell(0) || first == "单位" || !first.Any(char.IsLetter));
    }

    [GeneratedRegex(@"^[-<>]?[0-9][0-9\s:.,/~—\-年月日时分点至到TE]*$")]
    private static partial Regex Figures();

    [GeneratedRegex("^[^（(]*[：:]")]
    private static partial Regex Label();
}
