namespace Qingjian.Matters.Forms.XlsForms;

/// <summary>One sheet of an XLSForm, accessed by column name. Every non-empty column is either read or reported in a remark.</summary>
internal sealed partial class XlsSheet
{
    private const int MaxRowsNamed = 10;

    // The column indexes for each name, with the preferred language first.
    private readonly Dictionary<string, List<int>> columns = [];
    private readonly List<string> remarks;
    private readonly string name;

    /// <param name="table">Its rows; a title may stand above the headings.</param>
    /// <param name="known">Columns that are read.</param>
    /// <param name="remarks">Where remarks go.</param>
    public XlsSheet(SheetTable table, IReadOnlyCollection<string> known, List<string> remarks)
    {
        (this.remarks, name) = (remarks, table.Name.Trim());
        // When finding the heading row, the standard's own column names outweigh a row of Chinese names above or below them.
        var heads = table.Rows.Take(5).MaxBy(row => row.Cells.Where(cell => known.Contains(Heading.Of(cell).Name)).Sum(cell => cell[0] < 128 ? 10 : 1))!;
        var below = table.Rows.Where(row => row.Number > heads.Number).ToList();
        Rows = [.. below.Select(row => new XlsRow(this, row))];
        if (heads.Number != table.Rows[0].Number)
            remarks.Add($"{name}表：列名在第{heads.Number}行，它上面的行没有读取。");
        var all = Enumerable
            .Range(0, below.Append(heads).Max(row => row.Cells.Count))
            .Select(at => (At: at, Head: Heading.Of(heads.Cell(at)), Filled: below.Where(row => row.Cell(at).Length > 0).Select(row => row.Number).ToList()))
            .OrderBy(column => column.Filled.Count == 0)
            .ThenBy(column => column.Head.Rank);
        foreach (var (at, head, filled) in all)
        {
            var worded = head.Name is "label" or "hint" or "constraint_message";
            var read = known.Contains(head.Name) && (head.Language.Length == 0 || worded);
            if ((read && columns.TryAdd(head.Name, [at])) || filled.Count == 0)
                continue;
            var place = Place(string.Join('、', filled.Take(MaxRowsNamed)) + (filled.Count > MaxRowsNamed ? "等" : ""), at, heads.Cell(at));
            if (read && worded)
                columns[head.Name].Add(at);
            remarks.Add(
                read && worded ? $"{place}：用的是“{heads.Cell(columns[head.Name][0])}”列，那一列空着时才用这一列。"
                : read ? $"{place}：有两列同名，这一列没有读取。"
                : $"{place}：{Instead(head.Name)}"
            );
        }
    }

    public IReadOnlyList<XlsRow> Rows { get; }

    public bool Has(string column) => columns.ContainsKey(column);

    private static string Instead(string column) =>
        column switch
        {
            "" => "这一列没有列名，没有读取。",
            "calculation" => "不做计算，这一列没有读取。",
            "choice_filter" => "不筛选选项，现场列出全部选项。",
            "repeat_count" => "这一列没有读取，有几项由检查人员在现场填写。",
            _ => "这一列没有读取。",
        };

    private string Place(string rows, int column, string head) =>
        column < 0 ? $"{name}表 第{rows}行 {head}列" : $"{name}表 第{rows}行 {XlsxBook.Column(column)}列{(head.Length > 0 ? $"（{head}）" : "")}";

    [GeneratedRegex(@"[\s,;、]+")]
    private static partial Regex Between();

    [GeneratedRegex(@"中文|汉语|简体|chinese|\bzh\b|^cn$")]
    private static partial Regex Chinese();

    // label::中文 (zh) is the column "label" in a language; older forms have one colon, and bind::relevant for relevant.
    private sealed record Heading(string Name, string Language)
    {
        public int Rank =>
            Chinese().IsMatch(Language) ? 0
            : Language.Length == 0 ? 1
            : 2;

        public static Heading Of(string text)
        {
            var whole = Lower(text).Replace("::", ":", StringComparison.Ordinal);
            whole = whole.StartsWith("bind:", StringComparison.Ordinal) ? whole["bind:".Length..] : whole;
            var parts = XlsWords.OlderColumns.GetValueOrDefault(whole, whole).Split(':', 2, StringSplitOptions.TrimEntries);
            var name = parts[0].Replace(' ', '_');
            return new(XlsWords.OlderColumns.GetValueOrDefault(name, name), parts.Length > 1 ? parts[1] : "");
        }
    }

    /// <summary>Normalises a keyword of the standard to lower case and half width.</summary>
    public static string Lower(string typed) => string.Concat(UserInput.Narrow(typed).Select(char.ToLowerInvariant));

    /// <summary>One row below the headings.</summary>
    internal sealed class XlsRow(XlsSheet sheet, SheetRow row)
    {
        public int Number => row.Number;

        /// <summary>The text of a cell as it was typed; empty where the sheet has no such column.</summary>
        public string Text(string column)
        {
            var text = sheet.columns.GetValueOrDefault(column)?.Select(row.Cell).FirstOrDefault(cell => cell.Length > 0) ?? "";
            if (!SheetText.IsError(text))
                return text;
            Remark(column, "单元格里是出错或者没有算出的公式，没有读取。");
            return "";
        }

        /// <summary>The text of a cell; null for an empty cell.</summary>
        public string? TextOr(string column) => Text(column) is { Length: > 0 } text ? text : null;

        /// <summary>Several codes in one cell, in half width.</summary>
        public IReadOnlyList<string> List(string column) => [.. Between().Split(UserInput.Narrow(Text(column))).Where(each => each.Length > 0).Distinct()];

        /// <summary>Yes or no; empty is no.</summary>
        public bool Flag(string column)
        {
            if (TextOr(column) is not { } text)
                return false;
            var flag = UserInput.Flag(UserInput.Narrow(text).Replace("()", "", StringComparison.Ordinal));
            if (flag is null)
                Remark(column, $"“{text}”不是“是”或“否”，按“否”导入。");
            return flag == true;
        }

        /// <summary>Converts the text of a cell to a valid name for a question or a form.</summary>
        public string Name(string column)
        {
            var typed = UserInput.Narrow(Text(column));
            var name = string.Concat(typed.Take(ChecklistFlaws.LongestName - 10).Select(sign => ChecklistFlaws.IsOfName(sign) ? sign : '_'));
            return ChecklistFlaws.IsName(typed) ? typed : name.Trim('.');
        }

        public void Remark(string column, string message) =>
            sheet.remarks.Add($"{sheet.Place($"{row.Number}", sheet.columns.GetValueOrDefault(column)?[0] ?? -1, column)}：{message}");
    }
}
