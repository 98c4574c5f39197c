using System.Text.RegularExpressions;
using Qingjian.Platform.Files.Sheets;
using Qingjian.Tests.Fixtures;

namespace Qingjian.Tests.Cases.Discretion;

/// <summary>
/// Lays the text of 广东's printed table back into cells, as an office program does with the PDF. The text has lost its lines, so a cell is told by being
/// centred on its figure. Sheets where that leaves doubt are left out; figures and articles are exact, but a word may land in the cell beside its own.
/// </summary>
internal static partial class PrintedTable
{
    public const string Sheets = "../reference-data/statutes/tables/广东省罚款金额裁量表-2021.txt",
        Items = "../reference-data/statutes/tables/广东省不予处罚目录-2021.txt";

    private const string Sum = @"\d+(?:\.\d+)?(?:万元|万|千元|元|倍)";

    [GeneratedRegex(@"(?m)^\s*(§[\d.]+)\s*裁量标准.*$")]
    private static partial Regex Begins { get; }

    [GeneratedRegex(@"\S+(?:(?:(?<=[\x21-\x7e]) (?=\S)| (?=[A-Za-z0-9]+(?:\.\d+)?(?: |$)[^ ]))\S+)*")]
    private static partial Regex Piece { get; }

    [GeneratedRegex($"{Sum}以上{Sum}以下|{Sum}以下|{Sum}(?:/车次)?")]
    private static partial Regex Band { get; }

    private sealed record Word(int Line, int At, string Text)
    {
        public int Middle => (2 * At) + Text.Length;
    }

    /// <summary>How many sheets the text has, and the rows of those that could be laid out.</summary>
    public static (int All, List<(string Number, List<string[]> Rows)> Laid) Lay()
    {
        var parts = Begins.Split(File.ReadAllText(SharedData.PathOf(Sheets)).Replace("\f", ""));
        var laid = parts.Skip(1).Chunk(2).Select(pair => (Number: pair[0], Rows: Sheet(pair[0], Lines(pair[1])))).Where(each => each.Rows is not null);
        return (parts.Length / 2, [.. laid.Select(each => (each.Number, each.Rows!))]);
    }

    /// <summary>The rows of the list of slight violations.</summary>
    public static List<string[]> List()
    {
        var lines = File.ReadAllText(SharedData.PathOf(Items)).Replace("\f", "").Split('\n').Where(line => !line.Contains("序号")).ToList();
        lines.RemoveAll(line => Regex.IsMatch(line, @"^\s{9,}\d+\s*$"));
        var end = lines.FindIndex(line => line.TrimStart().StartsWith("一、", StringComparison.Ordinal));
        var words = Words(lines.Take(end));
        var numbers = words.FindAll(word => word.At < 2 && word.Text.All(char.IsAsciiDigit));
        var conditions = Regex.Split(Text(words.Where(word => word.At >= 48)), "(?=同时满足)").Skip(1).ToList();
        var duties = Regex.Split(Text(words.Where(word => word.At is >= 24 and < 48)), "(?=《[^》]+》第)").Skip(1).ToList();
        var acts = words.Where(word => word.At is >= 9 and < 24).ToLookup(word => numbers.MinBy(number => Math.Abs(number.Line - word.Line))!);
        return
        [
            ["序号", "违法行为", "违反条款", "不予处罚的情节"],
            .. numbers.Zip(duties, conditions).Select(row => new[] { row.First.Text, Text(acts[row.First]), row.Second, row.Third }),
            ["备注", string.Concat(lines.Skip(end)).Replace("备注", "")],
        ];
    }

    public static byte[] Workbook(IEnumerable<(string Name, List<string[]> Rows)> sheets)
    {
        using var target = new MemoryStream();
        using (var book = new XlsxBook(target))
            foreach (var (at, (name, rows)) in sheets.Index())
                book.Add(
                    new($"{at + 1} {name}", [20, 20, 30, 20]),
                    rows.Select(IReadOnlyList<SheetCell> (row) => [.. row.Select(cell => new SheetCell(cell))])
                );
        return target.ToArray();
    }

    private static List<string> Lines(string text) => [.. text.Split('\n').Where(line => !line.Trim().All(char.IsAsciiDigit))];

    private static List<Word> Words(IEnumerable<string> lines) =>
        [.. lines.SelectMany((line, at) => Piece.Matches(line).Select(each => new Word(at, each.Index, each.Value)))];

    private static string Text(IEnumerable<Word> words) => string.Concat(words.Select(word => word.Text)).Replace(" ", "");

    private static List<string[]>? Sheet(string number, List<string> lines)
    {
        var head = lines.FindIndex(line => Regex.IsMatch(line, @"^\s*违法行为(\s{2,}|$)"));
        if (head < 1)
            return null;
        var end = lines.FindIndex(head + 1, line => Regex.IsMatch(line, @"^\s*(备注|(\d\.)?本表|[一二三四五六七八九十]+、|第.章)")) is >= 0 and var at
            ? at
            : lines.Count;
        var grid = lines[(head + 1)..end];
        var rows = grid.Exists(line => line.Contains("裁量起点")) ? Weights(grid) : Bands(lines[head - 1], lines[head], grid);
        var articles = Regex.Replace(string.Concat(lines.Take(head)), @"\s|违反条款|处罚依据", "");
        var penalty = Regex.Matches(articles, "《[^》]+》第").LastOrDefault()?.Index ?? 0;
        if (rows is null || penalty == 0)
            return null;
        rows[1][0] = Text(Words(grid).Where(word => word.At <= 1));
        var remark = lines.Skip(end).TakeWhile(line => !Regex.IsMatch(line, @"^\s*([一二三四五六七八九十]+、|第.章)"));
        return
        [
            [$"{number} 裁量标准"],
            ["违反条款", articles[..penalty]],
            ["处罚依据", articles[penalty..]],
            .. rows,
            ["备注", Regex.Replace(string.Concat(remark), @"备注：?|\s", "")],
        ];
    }

    private static List<string[]>? Weights(List<string> grid)
    {
        var first = grid.FindIndex(line => line.Contains("裁量起点"));
        if (Regex.Match(grid[first], @"裁量起点\s+(\d+%|\d/\d)\s*$") is not { Success: true } start)
            return null;
        var words = Words(grid.Skip(first + 1));
        var weights = words.FindAll(word => Regex.IsMatch(word.Text, @"^(\d+%|\d/\d+)$"));
        var (left, right) = Columns([.. words.Except(weights).Where(word => word.At > 1)]);
        // The weights of one factor rise.
        var factors = new List<List<Word>>();
        foreach (var weight in weights)
            if (factors.Count == 0 || Share(weight) <= Share(factors[^1][^1]))
                factors.Add([weight]);
            else
                factors[^1].Add(weight);
        var (names, grades) = (
            Cells(left, factors.ConvertAll(each => (each[0].Line + each[^1].Line) / 2.0)),
            Cells(right, weights.ConvertAll(each => 1.0 * each.Line))
        );
        if (names is null || grades is null)
            return null;
        return
        [
            ["违法行为", "裁量要素", "违法程度", "裁量权重"],
            ["", "裁量起点", "", start.Groups[1].Value],
            .. factors.SelectMany((each, at) => each.Select(one => new[] { "", one == each[0] ? names[at] : "", grades[weights.IndexOf(one)], one.Text })),
        ];

        static double Share(Word word) =>
            word.Text.Split('/') is [var above, var below] ? 100 * double.Parse(above) / double.Parse(below) : double.Parse(word.Text.TrimEnd('%'));
    }

    private static List<string[]>? Bands(string before, string heading, List<string> grid)
    {
        var head = Words([heading]);
        if (Words([before]) is [{ At: > 8 } upper] && upper.Text.IndexOfAny(['，', '。', '；', '）']) < 0 && Words(grid.Take(1)) is [var lower])
            (head, grid) = ([.. head.Append(upper with { Text = upper.Text + lower.Text }).OrderBy(word => word.At)], grid[1..]);
        if (head[^1].Text != "罚款" || head.Count is not (3 or 4))
            return null;
        var words = Words(grid);
        var amounts = words
            .GroupBy(word => word.Line, (_, line) => line.Last())
            .Where(word => word.At > head[^2].At + 2 && Regex.IsMatch(word.Text, @"^(?!\d+ ?次)[\d. 万千元倍以上下/车次]+$"))
            .ToList();
        var (bands, lines) = (Band.Matches(Text(amounts)), amounts.SelectMany(word => Text([word]).Select(_ => word.Line)).ToList());
        if (bands.Count < 2 || Band.Replace(Text(amounts), "").Length > 0)
            return null;
        var middles = bands.Select(band => (lines[band.Index] + lines[band.Index + band.Length - 1]) / 2.0).ToList();
        var rest = words.Except(amounts).Where(word => word.At > 1).ToList();
        var cells = head.Count == 3 ? Cells(rest, middles)?.ConvertAll(cell => new[] { cell }) : Nested(rest, middles);
        if (
            cells is null
            || cells.Exists(row => Regex.IsMatch(string.Concat(row), "元以[上下]"))
            || cells.DistinctBy(row => string.Concat(row)).Count() < cells.Count
        )
            return null;
        return
        [
            [.. head.Select(word => Text([word]))],
            .. cells.Zip(bands, string[] (row, band) => ["", .. row, band.Value]),
        ];
    }

    // Two columns, of which the inner repeats under each cell of the outer; a last row may stand over both.
    private static List<string[]>? Nested(List<Word> words, List<double> middles)
    {
        var last = words.Find(word => word.Text.StartsWith("造成重大", StringComparison.Ordinal))?.Line ?? int.MaxValue;
        var at = last == int.MaxValue ? middles : middles[..^1];
        var (left, right) = Columns(words.FindAll(word => word.Line < last));
        if (Cells(right, at) is not { } inner)
            return null;
        var size = inner.IndexOf(inner[0], 1);
        if (size < 1 || inner.Chunk(size).Any(group => !group.SequenceEqual(inner[..size])))
            return null;
        if (Cells(left, [.. at.Chunk(size).Select(group => (group[0] + group[^1]) / 2)]) is not { } outer)
            return null;
        var rows = inner.Select((cell, row) => new[] { outer[row / size], cell }).ToList();
        if (last != int.MaxValue)
            rows.Add([Text(words.Where(word => word.Line >= last)), ""]);
        return rows;
    }

    private static (List<Word> Left, List<Word> Right) Columns(List<Word> words)
    {
        var cuts = words.Select(word => word.Middle).Distinct().Order().Skip(1).DefaultIfEmpty();
        var cut = cuts.MinBy(each =>
            words.GroupBy(word => word.Middle < each, word => word.Middle).Sum(side => side.Sum(x => Math.Pow(x - side.Average(), 2)))
        );
        return (words.FindAll(word => word.Middle < cut), words.FindAll(word => word.Middle >= cut));
    }

    // Shares the lines of a column out among cells so that each is centred on its line; null where they will not be.
    private static List<string>? Cells(List<Word> words, List<double> middles)
    {
        var lines = words.GroupBy(word => word.Line).ToList();
        var best = new Dictionary<int, (double Miss, List<string> Cells)> { [0] = (0, []) };
        foreach (var middle in middles)
        {
            var next = new Dictionary<int, (double Miss, List<string> Cells)>();
            foreach (var (used, (miss, cells)) in best)
                for (var end = used + 1; end <= Math.Min(used + 12, lines.Count); end++)
                    if (
                        miss + Math.Pow(((lines[used].Key + lines[end - 1].Key) / 2.0) - middle, 2) is var sum
                        && (!next.TryGetValue(end, out var so) || sum < so.Miss)
                    )
                        next[end] = (sum, [.. cells, Text(lines[used..end].SelectMany(line => line))]);
            best = next;
        }
        return middles.Count > 0 && best.TryGetValue(lines.Count, out var whole) && whole.Miss <= 0.6 * middles.Count ? whole.Cells : null;
    }
}
